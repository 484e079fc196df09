package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ImagePin;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import io.clusterapi.rollout.RefreshMember;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the {@link ImagePin} of one Cluster, and finds the images that a refresh should bring. */
final class ClusterImages {
  /** A lookup comes back when a MachineDeployment scales up from zero, or after a revert. */
  private static final int MOST_UNUSED_PINS = 16;

  private final Cluster cluster;
  private final RefreshRules rules;
  private final RefreshMember state;
  private final Instant now;
  private final List<Lookup> lookups;
  private final Map<String, String> pins = new TreeMap<>();

  ClusterImages(
      Cluster cluster,
      ClusterSnapshot snapshot,
      RefreshRules rules,
      RefreshMember state,
      Instant now) {
    this.cluster = cluster;
    this.rules = rules;
    this.state = state;
    this.now = now;
    this.lookups =
        Stream.concat(
                snapshot.views(InfraClusterObserved.class).stream()
                    .map(InfraClusterObserved::getMeta),
                snapshot.views(ControlPlaneObserved.class).stream()
                    .map(ControlPlaneObserved::getMeta))
            .filter(_ -> rules.pin())
            .flatMap(meta -> ImageReport.of(meta.getAnnotations()).stream())
            .flatMap(report -> report.lookups().stream())
            .filter(Lookup::pinnable)
            .toList();
    findPin(cluster).ifPresent(pin -> pins.putAll(pin.images()));
  }

  private static Optional<ImagePin> findPin(Cluster cluster) {
    return ImagePin.of(cluster.getMetadata().getAnnotations());
  }

  static void endPin(Cluster cluster, Instant now) {
    findPin(cluster)
        .ifPresent(
            pin -> RolloutAnnotations.write(cluster, RolloutAnnotations.IMAGE_PIN, pin.end(now)));
  }

  /**
   * Gives each new lookup its first image, and takes a skipped image away. Neither waits for a
   * permit, because repairs need an image that they may boot.
   *
   * @param refreshing whether the owners have an order
   */
  void follow(boolean refreshing) {
    pins.values().removeAll(rules.skip());
    Map<String, RefreshMember.Image> images = new TreeMap<>();
    for (Lookup lookup : lookups) {
      String pin = pins.computeIfAbsent(lookup.key(), _ -> chooseFirst(lookup).orElse(null));
      Optional<RefreshMember.Image> known =
          Optional.ofNullable(state.images.get(lookup.key()))
              .filter(image -> pin != null && pin.equals(image.pinned()));
      boolean rolledOut = known.filter(RefreshMember.Image::rolledOut).isPresent();
      boolean runs =
          !refreshing
              && inUse(lookup).anyMatch(name -> name.equals(pin))
              && (rolledOut || !usesOther(lookup));
      images.put(
          lookup.key(),
          new RefreshMember.Image(
              pin,
              known.map(RefreshMember.Image::since).orElse(runs ? now : null),
              rolledOut,
              lookup.images().stream()
                  .filter(image -> image.presence() == Presence.Exists)
                  .map(Image::name)
                  .toList()));
    }
    state.images = images;
    pins.keySet().stream()
        .filter(key -> !images.containsKey(key))
        .sorted(Comparator.reverseOrder())
        .skip(MOST_UNUSED_PINS)
        .toList()
        .forEach(pins::remove);
  }

  /** Machines that exist keep their image, so an opt-in, a move or a restore replaces none. */
  private Optional<String> chooseFirst(Lookup lookup) {
    RefreshRules.Choice choice = choiceFor(lookup);
    Stream<String> ofStage = Stream.of(choice.initial(), choice.target()).filter(Objects::nonNull);
    // Of several images, the oldest has run longest, and a newer one may have failed.
    Stream<String> ofCluster =
        lookup.images().stream()
            .filter(Image::inUse)
            .sorted(
                Comparator.comparing((Image image) -> !image.name().equals(choice.initial()))
                    .thenComparing(image -> image.presence() != Presence.Exists)
                    .thenComparing(image -> -lookup.images().indexOf(image)))
            .map(Image::name);
    return Stream.concat(ofCluster, ofStage)
        .filter(name -> !rules.skip().contains(name))
        .filter(name ->
            lookup.find(name).filter(image -> image.presence() == Presence.Missing).isEmpty())
        .findFirst();
  }

  /** By lookup. Empty if no image calls for a refresh. */
  Map<String, String> findWanted() {
    Map<String, String> wanted = new TreeMap<>();
    for (Lookup lookup : lookups) {
      String pin = pins.get(lookup.key());
      String target = rules.hold() ? null : choiceFor(lookup).target();
      if (pin != null && isUpdate(lookup, target, pin)) {
        wanted.put(lookup.key(), target);
      } else if (mustRevert(lookup)
          || (pin != null && pin.equals(target) && !isRolledOut(lookup) && usesOther(lookup))) {
        wanted.put(lookup.key(), pin);
      }
    }
    return wanted;
  }

  private boolean isUpdate(Lookup lookup, String target, String pin) {
    List<String> names = lookup.images().stream().map(Image::name).toList();
    return target != null
        && !rules.skip().contains(target)
        && lookup.find(target).filter(image -> image.presence() == Presence.Exists).isPresent()
        && names.indexOf(target) < names.indexOf(pin);
  }

  /** Whether Machines run a skipped image, and another one can replace it. */
  boolean mustRevert() {
    return lookups.stream().anyMatch(this::mustRevert);
  }

  private boolean mustRevert(Lookup lookup) {
    return pins.containsKey(lookup.key())
        && !isRolledOut(lookup)
        && inUse(lookup).anyMatch(rules.skip()::contains);
  }

  /** Scaling and repairs follow at once, so the refresh must have its permit and its window. */
  void moveTo(Map<String, String> wanted) {
    pins.putAll(wanted);
    follow(true);
  }

  /** A refresh of all owners has finished. Machines that it could not replace cause no other. */
  void markRolledOut() {
    state.images.replaceAll((_, image) ->
        new RefreshMember.Image(image.pinned(), image.since(), true, image.offered()));
  }

  void write() {
    if (rules.pin()) {
      RolloutAnnotations.write(
          cluster,
          RolloutAnnotations.IMAGE_PIN,
          findPin(cluster)
              .map(pin -> pin.moveTo(pins, now))
              .orElseGet(() -> ImagePin.first(pins, now)));
    } else {
      endPin(cluster, now);
    }
  }

  private RefreshRules.Choice choiceFor(Lookup lookup) {
    return rules.images().getOrDefault(lookup.key(), new RefreshRules.Choice(null, null));
  }

  private boolean isRolledOut(Lookup lookup) {
    return state.images.get(lookup.key()).rolledOut();
  }

  private boolean usesOther(Lookup lookup) {
    return inUse(lookup).anyMatch(name -> !name.equals(pins.get(lookup.key())));
  }

  private static Stream<String> inUse(Lookup lookup) {
    return lookup.images().stream().filter(Image::inUse).map(Image::name);
  }
}
