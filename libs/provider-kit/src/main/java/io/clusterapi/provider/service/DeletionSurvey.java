package io.clusterapi.provider.service;

import io.clusterapi.failure.ProductFault;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.provider.driver.AccountGuard;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.PendingRemoval;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartRequests;
import io.clusterapi.provider.part.PartState;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Makes one {@link DeletionPreview} from the stored parts and their drivers' lists. It only reads.
 */
public final class DeletionSurvey {
  /** The gateway waits 10 s for the answer. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(8);

  private static final int READS_AT_ONCE = 8;
  private static final int MOST_GAPS = 5;

  private record Item(PendingRemoval removal, PartState part, String id) {
    DeletionPreview.Entry entry(String detail) {
      return DeletionSurvey.entry(removal, new CloudResource(part.kind(), id, detail));
    }
  }

  private final Map<String, PartDriver> drivers;
  private final AccountGuard guard;
  private final ClusterKey cluster;
  private final List<PendingRemoval> removals;
  private final List<Item> items = new ArrayList<>();
  private final Map<String, Collateral> answers = new ConcurrentHashMap<>();
  private final Set<String> gaps = new ConcurrentSkipListSet<>();

  public DeletionSurvey(
      List<Controller<?>> controllers,
      List<PartDriver> drivers,
      AccountGuard guard,
      ClusterKey cluster,
      ClusterSnapshot snapshot) {
    this.drivers = drivers.stream().collect(Collectors.toMap(PartDriver::kind, driver -> driver));
    this.guard = guard;
    this.cluster = cluster;
    this.removals =
        controllers.stream()
            .filter(PartComparison::hasResources)
            .flatMap(controller -> PendingRemoval.of(controller, snapshot).stream())
            .toList();
    Set<String> seen = new HashSet<>();
    for (PendingRemoval removal : removals) {
      for (PartState part : removal.parts().parts().values()) {
        if (!part.exists() || !this.drivers.containsKey(part.kind())) {
          continue;
        }
        part.findResource()
            .map(id -> new Item(removal, part, id))
            .filter(item -> seen.add(key(item)))
            .ifPresent(items::add);
        if (part.findResource().isEmpty() && part.mayBeCreated() && isResource(part)) {
          gaps.add(
              "The creation of %s for %s %s has not finished, so its resources may be missing from this list."
                  .formatted(part.key(), removal.owner().kind(), removal.owner().name()));
        }
      }
    }
  }

  public Uni<DeletionPreview> run() {
    Optional<String> denial =
        removals.stream().flatMap(removal -> removal.denial().stream()).findFirst();
    if (denial.isPresent()) {
      gaps.add("The cloud resources could not be listed: " + denial.get());
      return Uni.createFrom().item(assemble(Map.of()));
    }
    Map<Optional<Account>, List<Item>> byAccount =
        items.stream()
            .collect(
                Collectors.groupingBy(
                    item -> item.removal().account(), LinkedHashMap::new, Collectors.toList()));
    if (byAccount.remove(Optional.empty()) != null) {
      gaps.add(
          "The cloud resources were not listed, because the cluster has not been reconciled since"
              + " the upgrade of the management plane.");
    }
    return Multi.createFrom()
        .iterable(byAccount.values())
        .onItem()
        .transformToUniAndConcatenate(this::askAll)
        .onItem()
        .ignoreAsUni()
        .ifNoItem()
        .after(TIME_LIMIT)
        .recoverWithUni(() -> {
          gaps.add(
              "The cloud resources could not all be listed within %d s."
                  .formatted(TIME_LIMIT.toSeconds()));
          return Uni.createFrom().voidItem();
        })
        .map(_ -> assemble(Map.copyOf(answers)));
  }

  private Uni<Void> askAll(List<Item> ofAccount) {
    return noting(
        guard.read(
            attempt(ofAccount.getFirst()),
            () ->
                Multi.createFrom()
                    .iterable(ofAccount)
                    .onItem()
                    .transformToUni(this::ask)
                    .merge(READS_AT_ONCE)
                    .onItem()
                    .ignoreAsUni()));
  }

  private Uni<Void> ask(Item item) {
    return noting(
        Uni.createFrom()
            .deferred(() -> drivers.get(item.part().kind()).collateral(attempt(item), item.id()))
            .invoke(found -> answers.put(key(item), found))
            .replaceWithVoid());
  }

  private Uni<Void> noting(Uni<Void> read) {
    return read.onFailure()
        .invoke(failure -> gaps.add("The cloud resources could not be listed: " + explain(failure)))
        .onFailure()
        .recoverWithNull();
  }

  private static String explain(Throwable failure) {
    return TextRedaction.redact(
        failure instanceof CloudException || failure instanceof OperationFailure
            ? CloudFailure.withoutRequestIds(failure.getMessage())
            : ProductFault.report(
                "list what a deletion destroys",
                failure,
                Logger.getLogger(DeletionSurvey.class)::warn));
  }

  private PartTry attempt(Item item) {
    PendingRemoval removal = item.removal();
    return new PartTry(
        cluster,
        PartRequests.ofDeletion(
            removal.owner(), removal.account().orElseThrow(), removal.parts(), item.part()),
        "",
        1);
  }

  /** A part whose driver has not answered counts as destroyed. */
  private DeletionPreview assemble(Map<String, Collateral> known) {
    Map<String, DeletionPreview.Entry> destroyed = new LinkedHashMap<>();
    Map<String, DeletionPreview.Entry> remaining = new LinkedHashMap<>();
    for (Item item : items) {
      if (!item.part().adopted()
          && isResource(item.part())
          && !known.getOrDefault(key(item), Collateral.NONE).stays()) {
        destroyed.putIfAbsent(key(item.id()), item.entry(""));
      }
    }
    for (Item item : items) {
      Collateral found = known.getOrDefault(key(item), Collateral.NONE);
      found
          .destroyed()
          .forEach(one -> destroyed.putIfAbsent(key(one.id()), entry(item.removal(), one)));
      found
          .remaining()
          .forEach(one -> remaining.putIfAbsent(key(one.id()), entry(item.removal(), one)));
      gaps.addAll(found.gaps());
    }
    for (PendingRemoval removal : removals) {
      removal
          .instances()
          .forEach(id ->
              destroyed.putIfAbsent(
                  key(id), entry(removal, new CloudResource("instance", id, ""))));
      for (PartState part : removal.kept()) {
        if (part.id() != null && !part.adopted()) {
          remaining.put(
              key(part.id()),
              new Item(removal, part, part.id())
                  .entry("the manifest specifies that this resource is kept"));
        }
      }
    }
    keepContainers(known, destroyed, remaining);
    remaining.keySet().removeAll(destroyed.keySet());
    return new DeletionPreview(
        List.copyOf(destroyed.values()),
        List.copyOf(remaining.values()),
        gaps.stream().limit(MOST_GAPS).toList());
  }

  /** A container that stays may keep the container around it. */
  private void keepContainers(
      Map<String, Collateral> known,
      Map<String, DeletionPreview.Entry> destroyed,
      Map<String, DeletionPreview.Entry> remaining) {
    for (int before = -1; before != destroyed.size(); ) {
      before = destroyed.size();
      for (Item item : items) {
        known.getOrDefault(key(item), Collateral.NONE).keptBy().stream()
            .filter(content -> !destroyed.containsKey(key(content)))
            .findFirst()
            .ifPresent(content -> {
              destroyed.remove(key(item.id()));
              remaining.put(key(item.id()), item.entry("it contains " + content));
            });
      }
    }
  }

  private boolean isResource(PartState part) {
    return drivers.get(part.kind()).isResource();
  }

  private static DeletionPreview.Entry entry(PendingRemoval removal, CloudResource resource) {
    return new DeletionPreview.Entry(
        resource.type(),
        resource.id(),
        removal.owner().kind(),
        removal.owner().name(),
        resource.detail());
  }

  /** Machines may share a part. */
  private static String key(Item item) {
    return item.part().kind() + " " + item.part().adopted() + " " + item.id();
  }

  /** Azure varies the case of identifiers. */
  private static String key(String id) {
    return id.toLowerCase(Locale.ROOT);
  }
}
