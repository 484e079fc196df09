package io.clusterapi.provider.lifecycle;

import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The resources of a machine size, which the autoscaler needs to scale from zero.
 *
 * @param gpus the number of NVIDIA GPUs
 * @param architecture {@code amd64} or {@code arm64}; empty if unknown
 */
public record Capacity(int cpus, long memoryMiB, int gpus, String architecture) {
  /** The kind of the parts that look a size up, and of the provider's driver for them. */
  public static final String KIND = "capacity";

  /** The parameters of such a part. */
  public record Size(String name, String region) {}

  /** A size of which only CPUs and memory are known. */
  public Capacity(int cpus, long memoryMiB) {
    this(cpus, memoryMiB, 0, "");
  }

  /** The reason for the change of a template that gets this capacity. */
  Note note() {
    return Note.of(
        LifecycleReason.CapacityKnown,
        "Machines created from this template have %d CPUs and %d MiB of memory",
        cpus,
        memoryMiB);
  }

  /** As the attributes of a part. */
  public Map<String, String> attributes() {
    return Map.of(
        "cpus",
        Integer.toString(cpus),
        "memoryMiB",
        Long.toString(memoryMiB),
        "gpus",
        Integer.toString(gpus),
        "architecture",
        architecture);
  }

  /** Empty when the cloud does not offer the size. */
  static Optional<Capacity> of(Map<String, String> attributes) {
    return Optional.ofNullable(attributes.get("cpus"))
        .map(cpus ->
            new Capacity(
                Integer.parseInt(cpus),
                Long.parseLong(attributes.get("memoryMiB")),
                Integer.parseInt(attributes.get("gpus")),
                attributes.get("architecture")));
  }

  /** As a template's {@code status.capacity}. */
  public Map<String, Quantity> resources() {
    Map<String, Quantity> resources = new TreeMap<>();
    resources.put("cpu", new Quantity(Integer.toString(cpus)));
    resources.put("memory", new Quantity(memoryMiB + "Mi"));
    if (gpus > 0) {
      resources.put("nvidia.com/gpu", new Quantity(Integer.toString(gpus)));
    }
    return resources;
  }
}
