package io.clusterapi.planning;

/**
 * A change of Machines that a planner would make.
 *
 * @param name empty for new Machines, which get their names when they are created
 * @param count 1, or the number of new Machines
 */
public record MachineChange(Action action, String name, int count, String reason) {
  /** The names are those of the API. */
  public enum Action {
    Create,
    Replace,
    Delete
  }

  public static MachineChange creation(int count, String reason) {
    return new MachineChange(Action.Create, "", count, reason);
  }

  public static MachineChange replacement(String name, String reason) {
    return new MachineChange(Action.Replace, name, 1, reason);
  }

  public static MachineChange deletion(String name, String reason) {
    return new MachineChange(Action.Delete, name, 1, reason);
  }

  /** The reason for scaling. */
  public static String describeScaling(int existing, int wanted) {
    return "%d %s, %d desired"
        .formatted(existing, existing == 1 ? "Machine exists" : "Machines exist", wanted);
  }
}
