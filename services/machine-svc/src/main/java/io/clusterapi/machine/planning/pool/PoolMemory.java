package io.clusterapi.machine.planning.pool;

import io.clusterapi.machine.planning.state.TemplateKeys;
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
 * @param bootstrap null while the bootstrap configuration reports no digest
 * @param source the source of the launch's data; null until a launch is taken from it
 */
@RecordBuilder
public record PoolMemory(
    String version,
    Launch launch,
    int capacity,
    Map<String, Long> missingSince,
    TemplateKeys handedDown,
    Bootstrap bootstrap,
    BootstrapSource source)
    implements PoolMemoryBuilder.With {
  static final PoolMemory NOTHING =
      new PoolMemory(null, null, 0, Map.of(), TemplateKeys.NONE, null, null);

  /** The fields of the event {@code PoolLaunch}. */
  public record Launch(String version, String dataSecretName, String bootstrapRevision) {}

  /** The digest of the bootstrap configuration, and the revision that first came with it. */
  public record Bootstrap(String digest, String revision) {}
}
