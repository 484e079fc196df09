package io.clusterapi.provider.service;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.ClusterComparison;
import io.clusterapi.model.move.Difference;
import io.clusterapi.model.move.Difference.Type;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.lifecycle.ClusterMemberController;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.lifecycle.InfraPoolController;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.TimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Observes the parts of a restored cluster once, before its planners may act on what they would
 * see. It asks for exactly what their plans would observe, so it uses no identity that the cluster
 * may not use.
 */
final class PartComparison {
  private final List<PartWatchRequest> observed = new ArrayList<>();
  private final Map<String, String> ownerNames = new HashMap<>();
  private final Map<String, List<String>> known = new HashMap<>();
  private final List<Difference> differences = new ArrayList<>();
  private final List<ClusterComparison.StoredHost> hosts = new ArrayList<>();

  PartComparison(List<Controller<?>> controllers, ClusterSnapshot snapshot) {
    controllers.stream()
        .filter(PartComparison::hasResources)
        .forEach(controller -> read(controller, snapshot));
  }

  static boolean hasResources(Controller<?> controller) {
    return controller instanceof InfraClusterController
        || controller instanceof InfraMachineController
        || controller instanceof InfraPoolController
        || controller instanceof ClusterMemberController;
  }

  private <T extends HasMetadata> void read(Controller<T> controller, ClusterSnapshot snapshot) {
    for (T object : snapshot.all(controller.type())) {
      String name = object.getKind() + " " + object.getMetadata().getName();
      Parts parts = snapshot.memory(object, Parts.class).orElse(Parts.NONE);
      ownerNames.put(object.getMetadata().getUid(), name);
      String mark = parts.asMarked(object).getMetadata().getUid();
      known.put(mark, identifiers(object, parts));
      // No search finds an unclaimed host.
      if (controller instanceof InfraMachineController
          && parts.parts().values().stream().noneMatch(PartState::unclaimed)) {
        hosts.add(
            new ClusterComparison.StoredHost(
                object.getMetadata().getName(), mark, !InfraContract.providerId(object).isEmpty()));
      }
      if (Marks.paused(object, snapshot.view(ClusterDesired.class))) {
        differences.add(new Difference(Type.UNCHECKED, name + " is paused"));
      }
      for (Effect effect :
          controller.plan(Mapper.copy(object, controller.type()), snapshot).effects()) {
        if (effect instanceof Effect.Observe observe
            && observe.watchRequest() instanceof PartWatchRequest part) {
          observed.add(part);
        }
      }
    }
  }

  /** The instances of a pool are no parts. Their providerIDs end with their identifiers. */
  private static List<String> identifiers(HasMetadata object, Parts parts) {
    List<String> ids = new ArrayList<>();
    parts.parts().values().stream().map(PartState::id).filter(Objects::nonNull).forEach(ids::add);
    Mapper.toTree(object).at("/spec/providerIDList").forEach(id -> ids.add(id.asText()));
    return ids;
  }

  /**
   * Asks these drivers. Blocks.
   *
   * @param mismatch why an account's answers would prove nothing
   */
  ClusterComparison run(List<PartDriver> drivers, Function<Account, Optional<String>> mismatch) {
    List<Account> accounts = observed.stream().map(PartWatchRequest::account).distinct().toList();
    for (Account account : accounts) {
      try {
        mismatch
            .apply(account)
            .ifPresentOrElse(
                why -> differences.add(new Difference(Type.UNCHECKED, why)),
                () -> drivers.forEach(driver -> observe(driver, account)));
      } catch (CloudException | OperationFailure | TimeoutException failure) {
        differences.add(new Difference(Type.UNCHECKED, explain(failure)));
      }
    }
    return new ClusterComparison(
        differences,
        accounts.stream()
            .map(account -> new CloudAccount(account.scope(), account.identity()))
            .toList(),
        known,
        hosts,
        List.of());
  }

  private void observe(PartDriver driver, Account account) {
    List<PartWatchRequest> parts =
        observed.stream()
            .filter(part -> part.kind().equals(driver.kind()) && part.account().equals(account))
            .filter(part -> part.phase() != PartPhase.TERMINATING)
            .toList();
    for (int from = 0; from < parts.size(); from += driver.batch()) {
      List<PartWatchRequest> batch =
          parts.subList(from, Math.min(parts.size(), from + driver.batch()));
      Map<String, Sighting> seen = new HashMap<>();
      Inheritance.await(driver.observe(account, batch)).forEach(one -> seen.put(one.id(), one));
      batch.forEach(part ->
          judge(
                  ownerNames.get(part.ownerUid()),
                  part,
                  seen.get(part.id()),
                  driver.incidentalAttributes())
              .ifPresent(differences::add));
    }
  }

  /**
   * @param seen null if the cloud gave no answer
   */
  static Optional<Difference> judge(
      String owner, PartWatchRequest part, Sighting seen, Set<String> incidental) {
    String title = "%s %s of %s".formatted(part.key(), part.id(), owner);
    if (seen == null) {
      return Optional.of(
          new Difference(Type.UNCHECKED, title + " was not checked: the cloud did not answer"));
    }
    if (seen.presence() == Presence.GONE || seen.presence() == Presence.UNKNOWN) {
      return part.phase() == PartPhase.ABSENT
          ? Optional.empty()
          : Optional.of(new Difference(Type.GONE, title));
    }
    return findChange(part, seen, incidental)
        .map(how -> new Difference(Type.CHANGED, title + " " + how));
  }

  private static Optional<String> findChange(
      PartWatchRequest part, Sighting seen, Set<String> incidental) {
    if (seen.drifted() && !part.attributes().containsKey(PartState.AS_FOUND)) {
      return Optional.of("does not match the spec");
    }
    if (part.phase() != PartPhase.PENDING
        && (part.phase() == PartPhase.READY) != (seen.presence() == Presence.READY)) {
      return Optional.of(
          "was %s and is %s".formatted(part.phase(), seen.presence()).toLowerCase(Locale.ROOT));
    }
    return seen.attributes().entrySet().stream()
        .filter(now ->
            !part.attributes().getOrDefault(now.getKey(), now.getValue()).equals(now.getValue()))
        .map(Map.Entry::getKey)
        .filter(name -> !incidental.contains(name))
        .sorted()
        .reduce((first, next) -> first + ", " + next)
        .map(names -> "differs in " + names);
  }

  static String explain(RuntimeException failure) {
    return failure instanceof TimeoutException
        ? "the cloud does not answer"
        : TextRedaction.redact(String.valueOf(failure.getMessage()));
  }
}
