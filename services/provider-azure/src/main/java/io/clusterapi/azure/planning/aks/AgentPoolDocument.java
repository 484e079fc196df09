package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Computes the write that brings an existing agent pool closer to its declaration. */
public final class AgentPoolDocument {
  private static final String COUNT = "count";
  private static final String VERSION = "orchestratorVersion";
  private static final String CURRENT = "currentOrchestratorVersion";
  private static final String RUNTIME = "workloadRuntime";
  private static final String LABELS = "nodeLabels";
  private static final String TAINTS = "nodeTaints";
  private static final String AUTOSCALING = "enableAutoScaling";

  /**
   * AKS adds such labels and taints itself, for example to a spot pool, and refuses their removal.
   */
  private static final String OF_AKS = "kubernetes.azure.com/";

  private static final List<String> READ_ONLY =
      List.of("name", "eTag", CURRENT, "nodeImageVersion", "provisioningState");

  /** These count only at the creation. AKS omits their defaults, or shows its choice instead. */
  private static final List<String> OF_CREATION =
      List.of(
          "scaleSetPriority",
          "scaleSetEvictionPolicy",
          "spotMaxPrice",
          "osDiskSizeGB",
          "vmSize",
          "availabilityZones");

  private final ObjectNode found;
  private final ObjectNode declared;
  private final String running;
  private final String version;
  private final int count;

  /**
   * @param properties of the pool, or its profile in the cluster
   * @param count the size to reach, unless AKS' autoscaler is declared
   */
  public AgentPoolDocument(ObjectNode properties, AgentPool wanted, int count) {
    this.found = properties.deepCopy().remove(READ_ONLY);
    this.declared = wanted.body().deepCopy().withObjectProperty("properties").remove(OF_CREATION);
    if (!AgentPool.hasAutoscaler(declared)) {
      declared.remove(List.of("minCount", "maxCount"));
    }
    // AKS may omit the default.
    if (!found.has(RUNTIME) && declared.path(RUNTIME).asText().equals("OCIContainer")) {
      declared.remove(RUNTIME);
    }
    this.running = runningVersion(properties);
    this.version = wanted.version();
    this.count = count;
  }

  public static String runningVersion(JsonNode properties) {
    return properties.path(CURRENT).asText(properties.path(VERSION).asText());
  }

  /** Whether a write would change the pool. */
  public boolean differs() {
    return resizes()
        || isBehind()
        || !labels().properties().equals(found.path(LABELS).properties())
        || !taints().equals(texts(found.path(TAINTS)))
        || !ArmDifferences.between(found, declared.deepCopy().remove(List.of(LABELS, TAINTS)))
            .isEmpty();
  }

  /**
   * The body of the next write. AKS does not resize and upgrade at once, so the size goes first.
   *
   * @param removed the paths that have left the declared document
   */
  public ObjectNode next(List<String> removed) {
    ObjectNode body = ArmDifferences.apply(wrap(found.deepCopy()), wrap(declared), removed);
    ObjectNode next = body.withObjectProperty("properties");
    // AKS keeps the labels and taints if a write omits them.
    next.set(LABELS, labels());
    taints().forEach(next.putArray(TAINTS)::add);
    next.put(AUTOSCALING, AgentPool.hasAutoscaler(declared));
    if (AgentPool.hasAutoscaler(declared)) {
      next.remove(COUNT);
    } else {
      next.put(COUNT, count).remove(List.of("minCount", "maxCount"));
    }
    if (isBehind() && !resizes()) {
      next.put(VERSION, version);
    } else if (AgentPool.isNewer(running, found.path(VERSION).asText())) {
      next.put(VERSION, running);
    }
    return body;
  }

  public static ObjectNode wrap(ObjectNode properties) {
    return properties.objectNode().set("properties", properties);
  }

  private boolean resizes() {
    boolean autoscaler = AgentPool.hasAutoscaler(declared);
    return autoscaler != AgentPool.hasAutoscaler(found)
        || (!autoscaler && count != found.path(COUNT).asInt());
  }

  /** An upgrade that AKS has made or begun by itself stays. */
  private boolean isBehind() {
    return AgentPool.isNewer(version, running)
        && !AgentPool.isNewer(found.path(VERSION).asText(), version);
  }

  private ObjectNode labels() {
    ObjectNode labels = declared.objectNode();
    found
        .path(LABELS)
        .propertyStream()
        .filter(label -> label.getKey().startsWith(OF_AKS))
        .forEach(label -> labels.set(label.getKey(), label.getValue()));
    declared.path(LABELS).forEachEntry(labels::set);
    return labels;
  }

  private Set<String> taints() {
    Set<String> taints = texts(found.path(TAINTS));
    taints.removeIf(taint -> !taint.startsWith(OF_AKS));
    taints.addAll(texts(declared.path(TAINTS)));
    return taints;
  }

  private static Set<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(TreeSet::new));
  }
}
