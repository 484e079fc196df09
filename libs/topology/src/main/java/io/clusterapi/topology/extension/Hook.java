package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The hooks that are called, by upstream's names. */
public enum Hook {
  Discovery,
  BeforeClusterCreate,
  AfterControlPlaneInitialized,
  BeforeClusterUpgrade,
  BeforeControlPlaneUpgrade,
  AfterControlPlaneUpgrade,
  BeforeWorkersUpgrade,
  AfterWorkersUpgrade,
  AfterClusterUpgrade,
  BeforeClusterDelete,
  GenerateUpgradePlan,
  DiscoverVariables,
  GeneratePatches,
  ValidateTopology,
  CanUpdateMachine,
  CanUpdateMachineSet,
  UpdateMachine;

  public static final String API_VERSION = "hooks.runtime.cluster.x-k8s.io/v1alpha1";

  /** Empty for a hook that is never called here. */
  public static Optional<Hook> find(String name) {
    return Stream.of(values()).filter(hook -> hook.name().equals(name)).findFirst();
  }

  /** Whether the hook belongs to updates in place. */
  public boolean isOfUpdates() {
    return this == CanUpdateMachine || this == CanUpdateMachineSet || this == UpdateMachine;
  }

  /** A request with its type and without other fields. */
  public ObjectNode newRequest() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("apiVersion", API_VERSION)
        .put("kind", name() + "Request");
  }

  /**
   * The path of a call, after the extension's address.
   *
   * @param handler the handler's own name; empty for the discovery
   */
  public String path(String handler) {
    return ("/" + API_VERSION + "/" + name() + (handler.isEmpty() ? "" : "/" + handler))
        .toLowerCase(Locale.ROOT);
  }
}
