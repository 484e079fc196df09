package io.clusterapi.machine.planning.state;

import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Maps each kind of infrastructure machine to its provider. */
public final class Providers {
  private static final Map<String, Topic> BY_KIND = new TreeMap<>();

  static {
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      provider
          .machineKinds()
          .forEach(kind -> BY_KIND.put(kind, Topics.provisioning(provider.name())));
    }
  }

  private Providers() {}

  /** The topic of the provider's commands; empty if none of our providers serves the kind. */
  public static Optional<Topic> commands(ContractVersionedObjectReference host) {
    return Optional.ofNullable(BY_KIND.get(host.kind)).filter(_ -> !isForeign(host));
  }

  /** The topic on which the owner of a bootstrap kind takes its commands. */
  public static Topic bootstrapCommands(ContractVersionedObjectReference config) {
    return ProviderCatalog.ofKind(config.kind)
        .map(provider -> Topics.provisioning(provider.name()))
        .orElse(Topics.BOOTSTRAP_COMMANDS);
  }

  /** bridge-svc serves foreign kinds. It takes no commands, and follows the Machine's states. */
  public static boolean isForeign(ContractVersionedObjectReference reference) {
    return LeftVersions.ofProcess().isForeign(reference.apiGroup, reference.kind);
  }

  /** The kinds that providers serve, for messages. */
  public static String servedKinds() {
    return String.join(", ", BY_KIND.keySet());
  }

  /** The kinds of infrastructure pools that providers serve. */
  public static List<String> poolKinds() {
    return ProviderCatalog.all().stream()
        .flatMap(provider -> provider.poolKinds().stream())
        .sorted()
        .toList();
  }
}
