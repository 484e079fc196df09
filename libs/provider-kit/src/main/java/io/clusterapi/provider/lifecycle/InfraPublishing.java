package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.InfraClusterDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.InfraMachineDesired;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Publishes infrastructure objects on the event stream, in the same way for every provider. */
public final class InfraPublishing {
  private static final Pattern ZONE = Pattern.compile("[^:/]+:///([^/]+)/[^/]+");

  private InfraPublishing() {}

  /**
   * Details of a host that only the provider knows.
   *
   * @param failureDomain where it runs; empty if unknown
   * @param interruptible whether the cloud may take it away
   * @param state in the cloud's terms
   * @param machineLabels labels for its Machine; upstream's provider writes them there
   */
  public record HostDetails(
      String failureDomain,
      boolean interruptible,
      String state,
      Map<String, String> machineLabels) {}

  /**
   * The zone in a provider ID of the form {@code aws:///us-east-1a/i-0123}. Empty when there is
   * none, since people may write any text into {@code spec.providerID}.
   */
  public static String zoneOf(String providerId) {
    Matcher matcher = ZONE.matcher(text(providerId));
    return matcher.matches() ? matcher.group(1) : "";
  }

  public static <C extends HasMetadata> Published<C> cluster(Class<C> type, String provider) {
    return new Published<>(
        type,
        Topics.INFRACLUSTER_DESIRED,
        (_, meta, acts) ->
            InfraClusterDesired.newBuilder()
                .setMeta(meta)
                .setActs(acts)
                .setProvider(provider)
                .build(),
        Topics.INFRACLUSTER_OBSERVED,
        (object, meta, acts) ->
            InfraClusterObserved.newBuilder()
                .setMeta(meta)
                .setActs(acts)
                .setProvider(provider)
                .setProvisioned(InfraContract.isClusterProvisioned(object))
                .setControlPlaneEndpoint(InfraContract.endpoint(object))
                .setPublishedEndpoint(InfraContract.publishedEndpoint(object))
                .setFailureDomains(InfraContract.failureDomains(object))
                .setConditions(InfraContract.conditions(object))
                .build());
  }

  public static <M extends HasMetadata> Published<M> machine(
      Class<M> type, String provider, Function<M, HostDetails> details) {
    return new Published<>(
        type,
        Topics.INFRAMACHINE_DESIRED,
        (object, meta, acts) ->
            InfraMachineDesired.newBuilder()
                .setMeta(meta)
                .setActs(acts)
                .setProvider(provider)
                .setMachine(machineOf(object))
                .build(),
        Topics.INFRAMACHINE_OBSERVED,
        (object, meta, acts) -> {
          HostDetails host = details.apply(object);
          return InfraMachineObserved.newBuilder()
              .setMeta(meta)
              .setActs(acts)
              .setProvider(provider)
              .setMachine(machineOf(object))
              .setProvisioned(InfraContract.isMachineProvisioned(object))
              .setProviderId(InfraContract.providerId(object))
              .setAddresses(InfraContract.addresses(object))
              .setFailureDomain(text(host.failureDomain()))
              .setInterruptible(host.interruptible())
              .setInstanceState(text(host.state()))
              .setMachineLabels(host.machineLabels())
              .setConditions(InfraContract.conditions(object))
              .build();
        });
  }

  private static String machineOf(HasMetadata object) {
    return Marks.owner(object, "Machine").map(OwnerReference::getName).orElse("");
  }

  private static String text(String value) {
    return value == null ? "" : value;
  }
}
