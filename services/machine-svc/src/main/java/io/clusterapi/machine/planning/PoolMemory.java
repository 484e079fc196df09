package io.clusterapi.machine.planning;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;

/**
 * The memory of a MachinePool. It is stored as JSON with these field names.
 *
 * @param version the latest Kubernetes version that the preflight checks let pass; null before the
 *     first plan
 * @param launch the inputs of new instances; null until the first instance may start
 * @param capacity the size that was last requested
 * @param missingSince epoch milliseconds since which the provider has not listed an instance, by
 *     providerID
 * @param handedDown the keys that the Machines have from the template
 */
@RecordBuilder
public record PoolMemory(
    String version,
    Launch launch,
    int capacity,
    Map<String, Long> missingSince,
    TemplateKeys handedDown)
    implements PoolMemoryBuilder.With {
  static final PoolMemory NOTHING = new PoolMemory(null, null, 0, Map.of(), TemplateKeys.NONE);

  /** The fields of the event {@code PoolLaunch}. */
  public record Launch(String version, String dataSecretName, String bootstrapRevision) {}
}
