package io.clusterapi.machine.planning;

/**
 * What the MachineSet planner remembers.
 *
 * @param nextOrdinal number of the next Machine; names derive from it, so it only grows
 * @param handedDown what its Machines have from its template
 */
public record SetMemory(long nextOrdinal, TemplateKeys handedDown) {
  /** Keys are missing in what was remembered before they were kept. */
  public SetMemory {
    if (handedDown == null) {
      handedDown = TemplateKeys.NONE;
    }
  }

  static final SetMemory NOTHING = new SetMemory(0, null);
}
