package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Reads the resources of one type that parts name. */
final class ArmObserver {
  private final ArmCalls calls;
  private final ArmType type;
  private final BiFunction<PartWatchRequest, ObjectNode, Uni<Sighting>> judge;
  private final LongLists longLists = new LongLists();

  ArmObserver(
      ArmCalls calls, ArmType type, BiFunction<PartWatchRequest, ObjectNode, Uni<Sighting>> judge) {
    this.calls = calls;
    this.type = type;
    this.judge = judge;
  }

  /**
   * Reads one list for all parts of a resource group, and asks by name for those it lacks. A few
   * parts of a long list are read by name.
   */
  Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    Map<String, List<PartWatchRequest>> lists = new TreeMap<>();
    parts.forEach(part ->
        lists
            .computeIfAbsent(ArmType.key(ArmType.listOf(part.id())), _ -> new ArrayList<>())
            .add(part));
    return Multi.createFrom()
        .iterable(lists.values())
        .onItem()
        .transformToUniAndConcatenate(some ->
            observeList(account, some)
                .onFailure(ArmObserver::isThrottled)
                .recoverWithItem(List.of()))
        .collect()
        .asList()
        .map(all -> {
          List<Sighting> flat = new ArrayList<>();
          all.forEach(flat::addAll);
          return flat;
        });
  }

  /** A throttled resource must not hide those of other groups. */
  private static boolean isThrottled(Throwable failure) {
    return CloudException.is(failure, Category.THROTTLED)
        || CloudException.is(failure, Category.NOT_YET);
  }

  private Uni<List<Sighting>> observeList(Account account, List<PartWatchRequest> parts) {
    String list = ArmType.listOf(parts.getFirst().id());
    Uni<List<ObjectNode>> listed =
        type == ArmType.GROUP || longLists.isTooLongFor(list, parts.size())
            ? byName(account, parts)
            : calls
                .list(account, type, list)
                .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
                .recoverWithItem(List.of())
                .invoke(found -> longLists.note(list, found.size()));
    return listed.flatMap(found -> {
      Map<String, ObjectNode> byId = new HashMap<>();
      found.forEach(one -> byId.put(ArmType.key(one.path("id").asText()), one));
      return Multi.createFrom()
          .iterable(parts)
          .onItem()
          .transformToUniAndConcatenate(
              part -> sighting(account, part, byId.get(ArmType.key(part.id()))))
          .collect()
          .asList();
    });
  }

  private Uni<List<ObjectNode>> byName(Account account, List<PartWatchRequest> parts) {
    return Multi.createFrom()
        .iterable(parts)
        .onItem()
        .transformToUniAndConcatenate(part -> calls.find(account, type, part.id()))
        .collect()
        .asList();
  }

  private Uni<Sighting> sighting(Account account, PartWatchRequest part, ObjectNode found) {
    if (found != null && !isReplaced(part, found)) {
      return judge.apply(part, found);
    }
    boolean known = part.phase() == PartPhase.READY || part.phase() == PartPhase.TERMINATING;
    if (!known) {
      return Uni.createFrom().item(Sighting.of(part.id(), Presence.UNKNOWN, Map.of()));
    }
    // Lists come from a cache. Only if the resource's own provider does not know it either is it
    // gone.
    return calls
        .find(account, type, part.id())
        .flatMap(again ->
            again == null || isReplaced(part, again)
                ? Uni.createFrom()
                    .item(
                        Sighting.of(
                            part.id(), again == null ? Presence.GONE : Presence.UNKNOWN, Map.of()))
                : judge.apply(part, again));
  }

  private static boolean isReplaced(PartWatchRequest part, ObjectNode found) {
    return "true".equals(part.attributes().get(ArmDriver.MANAGED))
        && AzureTags.hasAnotherOwner(found, part.mark(), part.key());
  }

  /**
   * The last known lengths of long lists, so that one new machine does not cost a list of 2,000.
   */
  static final class LongLists {
    /** A call by name costs about as much as so many entries of a list. */
    private static final int ENTRIES_PER_CALL = 50;

    private static final int MOST_LISTS = 1_000;

    private final Map<String, Integer> lengths = new Recent<>(MOST_LISTS);

    synchronized void note(String list, int length) {
      if (length > ENTRIES_PER_CALL) {
        lengths.put(ArmType.key(list), length);
      } else {
        lengths.remove(ArmType.key(list));
      }
    }

    /** Whether it is cheaper to read so many of its resources by name. */
    synchronized boolean isTooLongFor(String list, int resources) {
      return lengths.getOrDefault(ArmType.key(list), 0) > resources * ENTRIES_PER_CALL;
    }
  }
}
