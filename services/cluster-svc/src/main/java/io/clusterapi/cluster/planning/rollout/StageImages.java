package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.operations.RolloutPolicyStatus.Image;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.RefreshMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which image each lookup has in one stage. The first stage takes the newest image, and
 * every other stage the last one that the stage before it has proved. A stage stays with an image
 * until it is proved, has failed or is skipped, so frequent images cannot keep it from proving any.
 */
final class StageImages {
  private static final int MOST_ENTRIES = 500;

  /** A later stage may still need the proof, for example for a step of its upgrade. */
  private static final int MOST_UNUSED_ENTRIES = 50;

  private static final int MOST_NAMES = 5;

  private final StageRound stage;
  private final FleetRound round;
  private final List<StageImages> earlier;
  private final Set<String> skip;
  private final boolean hold;
  private final Map<String, Lookup> lookups = new TreeMap<>();
  private Instant soakEnd;

  /**
   * @param clusters those that are not skipped
   */
  StageImages(
      StageRound stage, List<FleetCluster> clusters, FleetRound round, List<StageImages> earlier) {
    RolloutPolicySpec spec = round.policy().getSpec();
    this.stage = stage;
    this.round = round;
    this.earlier = earlier;
    this.skip = Rollouts.skippedImages(spec);
    this.hold = Rollouts.holdsImages(spec);
    if (!Rollouts.pinsImages(spec)) {
      return;
    }
    stored(round.policy(), stage.spec().name)
        .forEach(image -> lookups.put(image.lookup, new Lookup(image.lookup, image)));
    for (FleetCluster cluster : stage.all()) {
      if (cluster.member().refresh != null) {
        cluster
            .member()
            .refresh
            .images
            .keySet()
            .forEach(key ->
                lookups
                    .computeIfAbsent(key, _ -> new Lookup(key, new Image()))
                    .clients
                    .add(cluster));
      }
    }
    clusters.forEach(cluster ->
        cluster
            .member()
            .refresh
            .images
            .keySet()
            .forEach(key -> lookups.get(key).users.add(cluster)));
    lookups.values().forEach(Lookup::plan);
  }

  static List<Image> stored(RolloutPolicy policy, String stage) {
    return policy.getStatus() == null || policy.getStatus().images == null
        ? List.of()
        : policy.getStatus().images.stream().filter(image -> stage.equals(image.stage)).toList();
  }

  /** The field of the policy's status; null without entries. */
  static List<Image> toStatus(List<StageImages> stages) {
    List<Lookup> all = stages.stream().flatMap(stage -> stage.lookups.values().stream()).toList();
    List<Image> entries =
        Stream.concat(
                all.stream().filter(lookup -> !lookup.clients.isEmpty()),
                all.stream()
                    .filter(lookup ->
                        lookup.clients.isEmpty()
                            && !(lookup.proved.isEmpty() && lookup.failed.isEmpty()))
                    .sorted(Comparator.comparing((Lookup lookup) -> lookup.key).reversed())
                    .limit(MOST_UNUSED_ENTRIES))
            .limit(MOST_ENTRIES)
            .map(Lookup::toStatus)
            .toList();
    return entries.isEmpty() ? null : entries;
  }

  /** When the stage will have proved the images that it is testing. */
  Optional<Instant> findSoakEnd() {
    return Optional.ofNullable(soakEnd);
  }

  /** Whether the Cluster is unhealthy, and its stage has failed with one of its images. */
  boolean isBrokenByImage(FleetCluster cluster) {
    return !cluster.isHealthy()
        && lookups.values().stream()
            .anyMatch(lookup ->
                cluster.member().refresh.images.containsKey(lookup.key)
                    && lookup.failed.contains(lookup.of(cluster).pinned()));
  }

  /** One lookup in this stage. */
  private final class Lookup {
    private final String key;

    /** The Clusters that use it. */
    private final List<FleetCluster> clients = new ArrayList<>();

    /** The same without the skipped ones. */
    private final List<FleetCluster> users = new ArrayList<>();

    private final List<String> proved;
    private final List<String> failed;
    private String target;
    private String initial;
    private String message;

    Lookup(String key, Image stored) {
      this.key = key;
      this.target = stored.target;
      this.proved = new ArrayList<>(Objects.requireNonNullElse(stored.proved, List.of()));
      this.failed = new ArrayList<>(Objects.requireNonNullElse(stored.failed, List.of()));
    }

    private RefreshMember.Image of(FleetCluster cluster) {
      return cluster.member().refresh.images.get(key);
    }

    private void plan() {
      users.stream().filter(this::hasFailed).forEach(user -> remember(of(user).pinned(), failed));
      Optional<Instant> soaking = prove();
      Optional<Lookup> source = findSource();
      if (target == null || !isAllowed(target) || !(hold || isUnderTest())) {
        target =
            (hold
                    ? findProved()
                    : earlier.isEmpty()
                        ? findNewest()
                        : source.flatMap(Lookup::findProved).filter(this::isAllowed))
                .orElse(null);
      }
      initial = chooseInitial(source).orElse(null);
      message = describe(source, soaking);
    }

    /**
     * An image that has been proved is to blame only if it came with the refresh that has failed.
     */
    private boolean hasFailed(FleetCluster user) {
      String pinned = of(user).pinned();
      if (pinned == null) {
        return false;
      }
      RefreshMember refresh = user.member().refresh;
      if (round.hasRefreshFailed(user)
          && !refresh.beganForAge
          && (refresh.turn.begun == null || refresh.begunWith.containsValue(pinned))) {
        return !refresh.reverting || !proved.contains(pinned);
      }
      return !proved.contains(pinned)
          && (stage.hasFailed(user)
              || (!user.isHealthy()
                  && of(user).since() != null
                  && round.isOverdue(user.healthSince())
                  && round.isOverdue(of(user).since())));
    }

    /** Returns the end of the soak time, if nothing else is missing. */
    private Optional<Instant> prove() {
      Optional<String> running =
          findRunning().filter(name -> !proved.contains(name) || failed.contains(name));
      if (running.isEmpty()) {
        return Optional.empty();
      }
      Instant end =
          users.stream()
              .flatMap(user -> Stream.of(of(user).since(), round.findSoakStart(user)))
              .max(Instant::compareTo)
              .orElseThrow()
              .plus(Collections.max(List.of(StageProof.GATHER, Rollouts.soak(stage.spec()))));
      if (!round.hasCome(end)) {
        // The opt-in changes no Machine, and so does not leave the policy unready for a soak time.
        boolean changed = users.stream().anyMatch(user -> of(user).rolledOut());
        if (changed && running.get().equals(target) && (soakEnd == null || soakEnd.isBefore(end))) {
          soakEnd = end;
        }
        return Optional.of(end);
      }
      failed.remove(running.get());
      proved.remove(running.get());
      remember(running.get(), proved);
      round.note(
          StageReason.ImageProved,
          "stage %s has stayed healthy with image %s".formatted(stage.spec().name, running.get()));
      return Optional.empty();
    }

    /** The image that all Clusters run, if all are healthy. */
    private Optional<String> findRunning() {
      boolean sound =
          users.stream()
              .allMatch(user ->
                  of(user).since() != null
                      && user.isHealthy()
                      && !user.obstacle().equals(FleetCluster.PAUSED)
                      && !stage.hasFailed(user));
      List<String> pins = users.stream().map(user -> of(user).pinned()).distinct().toList();
      return sound && pins.size() == 1 ? Optional.of(pins.getFirst()) : Optional.empty();
    }

    private boolean isUnderTest() {
      return !proved.contains(target)
          && !failed.contains(target)
          && users.stream().anyMatch(user -> target.equals(of(user).pinned()))
          && users.stream()
              .allMatch(user ->
                  of(user).pinned() == null
                      || target.equals(of(user).pinned())
                      || target.equals(user.member().refresh.wanted.get(key))
                      || mayGet(user));
    }

    /** Whether the target is newer than the Cluster's image, which another refresh may hide. */
    private boolean mayGet(FleetCluster user) {
      List<String> offered = of(user).offered();
      return offered.contains(target)
          && offered.indexOf(target) < offered.indexOf(of(user).pinned());
    }

    private Stream<Lookup> before() {
      return IntStream.range(0, earlier.size())
          .mapToObj(i -> earlier.get(earlier.size() - 1 - i).lookups.get(key))
          .filter(Objects::nonNull);
    }

    /** The nearest earlier stage that uses the lookup, or else that has used it with success. */
    private Optional<Lookup> findSource() {
      return before()
          .filter(lookup -> !lookup.users.isEmpty())
          .findFirst()
          .or(() -> before().filter(lookup -> lookup.findProved().isPresent()).findFirst());
    }

    private boolean isAllowed(String name) {
      return !skip.contains(name) && before().noneMatch(lookup -> lookup.failed.contains(name));
    }

    private Optional<String> findProved() {
      return proved.stream().filter(name -> isAllowed(name) && !failed.contains(name)).findFirst();
    }

    /** The newest image that exists for all Clusters, which may be in different regions. */
    private Optional<String> findNewest() {
      List<List<String>> offers =
          (users.isEmpty() ? clients : users)
              .stream()
                  .map(user -> of(user).offered())
                  .filter(offered -> !offered.isEmpty())
                  .distinct()
                  .toList();
      return offers.stream()
          .limit(1)
          .flatMap(List::stream)
          .filter(name ->
              isAllowed(name) && offers.stream().allMatch(offered -> offered.contains(name)))
          // A skip must not lead back to an image that has failed.
          .filter(name ->
              !failed.contains(name)
                  || users.stream().anyMatch(user -> name.equals(of(user).pinned())))
          .findFirst();
    }

    /**
     * A Cluster that needs an image now gets the safest one. It does not wait for the soak time of
     * a stage that runs well, or a new fleet would take days to appear.
     */
    private Optional<String> chooseInitial(Optional<Lookup> source) {
      List<String> pins =
          users.stream()
              .map(user -> of(user).pinned())
              .filter(Objects::nonNull)
              .distinct()
              .toList();
      return findProved()
          .filter(_ -> !pins.isEmpty())
          .or(() -> Optional.ofNullable(target).filter(name -> !failed.contains(name)))
          .or(this::findProved)
          .or(() ->
              pins.stream()
                  .filter(name -> isAllowed(name) && !failed.contains(name))
                  .max(Comparator.comparing(name -> of(users.getFirst()).offered().indexOf(name))))
          .or(() ->
              source.isPresent()
                  ? source.get().findProved().or(source.get()::findRunning).filter(this::isAllowed)
                  : findNewest());
    }

    private String describe(Optional<Lookup> source, Optional<Instant> soaking) {
      if (clients.isEmpty()) {
        return "No Cluster in this stage uses this image lookup to find its machine image";
      }
      if (initial == null) {
        return source
            .map(found ->
                "New Machines wait until stage %s is healthy with an image that is not listed in spec.images.skip"
                    .formatted(found.stageName()))
            .orElse(
                "New Machines cannot be created until an image is available that has not failed in any"
                    + " Cluster and is not listed in spec.images.skip");
      }
      if (hold) {
        return "Newer images are not rolled out, because spec.images.hold is set";
      }
      if (target == null) {
        return source
            .map(found ->
                "Waiting until stage %s has run an image and stayed healthy for that stage's soak time"
                    .formatted(found.stageName()))
            .orElse(
                earlier.isEmpty()
                    ? "No image is available to all Clusters in this stage"
                    : "This stage gets no newer image, because images must be tested in an earlier stage, and"
                        + " no earlier stage uses the same image lookup: add a Cluster with the same image lookup"
                        + " to an earlier stage");
      }
      if (failed.contains(target)) {
        return ("A Cluster has failed with image %s: wait for the next image, or add the failed image to"
                + " spec.images.skip")
            .formatted(target);
      }
      if (proved.contains(target)) {
        return source.filter(found -> found.users.isEmpty()).isPresent()
            ? "This stage gets no newer image, because images must be tested in an earlier stage, and"
                + " no earlier stage uses the same image lookup any more"
            : "The stage has stayed healthy for its soak time with image " + target;
      }
      return soaking
          .map(end -> "For the image to count as tested, the stage must stay healthy until " + end)
          .orElse("Waiting until all Clusters of the stage are healthy with image " + target);
    }

    private String stageName() {
      return stage.spec().name;
    }

    private Image toStatus() {
      Image image = new Image();
      image.stage = stageName();
      image.lookup = key;
      image.target = target;
      image.initial = initial;
      image.proved = proved.isEmpty() ? null : proved;
      image.failed = failed.isEmpty() ? null : failed;
      image.message = message;
      return image;
    }
  }

  private static void remember(String name, List<String> latestFirst) {
    if (!latestFirst.contains(name)) {
      latestFirst.addFirst(name);
      latestFirst.subList(Math.min(MOST_NAMES, latestFirst.size()), latestFirst.size()).clear();
    }
  }
}
