package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** A commit with one mistake. Each wrong name and value contains {@link #TYPO}. */
record Mistake(String description, List<ObjectNode> commit) {
  static final String TYPO = "mistyped";

  /** The variables whose values only the cloud can judge. */
  private static final List<String> VARIABLES =
      List.of(
          "AWS_CONTROL_PLANE_MACHINE_TYPE",
          "AWS_NODE_MACHINE_TYPE",
          "AWS_SSH_KEY_NAME",
          "AZURE_CONTROL_PLANE_MACHINE_TYPE",
          "AZURE_NODE_MACHINE_TYPE",
          "AZURE_LOCATION",
          "CONTROL_PLANE_MACHINE_IMAGE",
          "WORKER_MACHINE_IMAGE",
          "WORKER_MACHINE_RESOURCEPOOL",
          "MAAS_DNS_DOMAIN",
          "VSPHERE_TEMPLATE",
          "VSPHERE_DATASTORE",
          "VSPHERE_NETWORK",
          "VSPHERE_PASSWORD");

  /**
   * @param render gives a new copy of the file, with these variables changed
   */
  static Mistake choose(Random random, Function<Map<String, String>, List<ObjectNode>> render) {
    List<ObjectNode> file = render.apply(Map.of());
    if (SharedCharts.areIn(file)) {
      return SharedCharts.chooseMistake(random, file);
    }
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> wrongValue(random, file, render);
      case 3, 4 ->
          new Mistake(describe(file.remove(random.nextInt(file.size()))) + " is missing", file);
      case 5, 6 -> renamed(pick(random, file), file);
      case 7 -> replaced(random, file);
      case 8 -> wrongLabel(random, file);
      default -> new Mistake("everything is pruned", List.of());
    };
  }

  private static Mistake wrongValue(
      Random random,
      List<ObjectNode> right,
      Function<Map<String, String>, List<ObjectNode>> render) {
    Mistake mistake;
    do {
      String variable = pick(random, VARIABLES);
      mistake = new Mistake(variable + " is wrong", render.apply(Map.of(variable, TYPO)));
    } while (mistake.commit().equals(right));
    return mistake;
  }

  private static Mistake renamed(ObjectNode object, List<ObjectNode> file) {
    String description = describe(object) + " is renamed";
    FlavorFiles.renameWithReferences(List.of(), object, "-" + TYPO);
    return new Mistake(description, file);
  }

  private static Mistake replaced(Random random, List<ObjectNode> file) {
    ObjectNode object =
        pick(
            random,
            file.stream()
                .filter(one ->
                    one.path("kind").asText().matches(".*(Template|ChartProxy|ManagedMachinePool)"))
                .toList());
    String description = describe(object) + " is renamed with its references";
    FlavorFiles.renameWithReferences(file, object, "-" + TYPO);
    return new Mistake(description, file);
  }

  private static Mistake wrongLabel(Random random, List<ObjectNode> file) {
    ObjectNode labels = FlavorFiles.clusterIn(file).withObject("/metadata/labels");
    if (random.nextBoolean()) {
      labels.removeAll();
      return new Mistake("the Cluster's labels are missing", file);
    }
    String key = pick(random, labels.propertyStream().map(Map.Entry::getKey).toList());
    labels.set(key + "-" + TYPO, labels.remove(key));
    return new Mistake("the label " + key + " is renamed", file);
  }

  static String describe(JsonNode object) {
    return object.path("kind").asText() + " " + object.at("/metadata/name").asText();
  }

  private static <T> T pick(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
