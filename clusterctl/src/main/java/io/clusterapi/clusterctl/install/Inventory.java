package io.clusterapi.clusterctl.install;

import java.util.List;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * clusterctl's record of an installation. Each command stores its intent here before it acts.
 *
 * @param release the release that runs or is being installed
 * @param previous the release before the last upgrade; null if there is no way back
 * @param data the format of the last release that may have written
 * @param objects all objects that may exist, also of earlier releases
 */
record Inventory(
    Phase phase, Release release, Release previous, DataFormat data, List<ObjectId> objects) {

  enum Phase {
    INSTALLED,
    /** An upgrade has begun, and the previous services still run. */
    TRYING,
    /** The previous services are stopping, and no new one has started. */
    STOPPING,
    /** The services of either release run, or of both, or none. */
    SWITCHING,
    /** Deleted while it had no clusters. */
    DELETED,
    /** Deleted while it had clusters, or may have had some. */
    ORPHANED
  }

  static Inventory of(Release release) {
    return new Inventory(Phase.INSTALLED, release, null, release.format(), release.ids());
  }

  /** With a release that is installed in place. It ends the way back, unless it is the same. */
  Inventory installing(Release next) {
    return new Inventory(
        Phase.INSTALLED, next, next.equals(release) ? previous : null, next.format(), and(next));
  }

  Inventory upgradingTo(Release next) {
    return new Inventory(upgrading() ? phase : Phase.TRYING, next, settled(), data, and(next));
  }

  /** Whether all services that may run at this moment can run beside those of the release. */
  boolean rollsTo(Release next) {
    return phase != Phase.STOPPING
        && settled().format().runsBeside(next.format())
        && data.runsBeside(next.format());
  }

  Inventory stopping() {
    return phase == Phase.TRYING ? in(Phase.STOPPING) : this;
  }

  Inventory goingBack() {
    return new Inventory(
        upgrading() ? phase : Phase.SWITCHING, release, previous, data, and(previous));
  }

  Inventory in(Phase next) {
    return new Inventory(next, release, previous, data, objects);
  }

  Inventory writtenBy(Release writer) {
    return new Inventory(phase, release, previous, writer.format(), objects);
  }

  Inventory without(List<ObjectId> gone) {
    return new Inventory(
        phase, release, previous, data, objects.stream().filter(id -> !gone.contains(id)).toList());
  }

  private List<ObjectId> and(Release next) {
    return Stream.concat(objects.stream(), next.ids().stream()).distinct().toList();
  }

  /** The objects that the release no longer has, except objects that hold data. */
  List<ObjectId> obsolete() {
    List<ObjectId> wanted = release.ids();
    return objects.stream()
        .filter(id -> !id.holdsData() && wanted.stream().noneMatch(id::sameObject))
        .toList();
  }

  /** The last release that was installed completely. */
  Release settled() {
    return upgrading() ? previous : release;
  }

  boolean upgrading() {
    return phase == Phase.TRYING || phase == Phase.STOPPING || phase == Phase.SWITCHING;
  }

  boolean deleted() {
    return phase == Phase.DELETED || phase == Phase.ORPHANED;
  }

  /** The stored choices for a version. An image tag holds for one version only. */
  Choices choicesFor(String version) {
    return release.version().equals(version)
        ? release.choices()
        : ChoicesBuilder.builder(release.choices()).imageTag("").build();
  }

  void refuseWhileUpgrading() {
    if (upgrading()) {
      throw Text.failure(
          "The upgrade from %s to %s has not finished."
              .formatted(previous.title(), release.title()),
          "Finish it with clusterctl upgrade apply.\nOr undo it with clusterctl upgrade rollback.");
    }
  }

  void refuseOlder(Release next) {
    if (new Semver(next.version()).isLowerThan(release.version())
        || !data.after(next.format().migrations()).isEmpty()) {
      throw Text.failure(
          "The installation (%s) is a newer build than this clusterctl (v%s)."
              .formatted(release.title(), next.version()),
          "Use the newer clusterctl. To undo an upgrade, run clusterctl upgrade rollback.");
    }
  }
}
