package io.clusterapi.bridge.planning;

import io.clusterapi.bridge.planning.Claim.Demand;
import io.clusterapi.bridge.planning.HostWrite.Action;
import io.clusterapi.events.Owner;
import io.clusterapi.planning.Note;
import java.util.Optional;

/**
 * The decision about one claimed object.
 *
 * @param write the next write to the host
 * @param obstacle why the owner cannot have the object; it replaces the condition Ready
 */
record ClaimPlan(
    Report report, HostObject object, Optional<HostWrite> write, Optional<Note> obstacle) {
  /** The object's record on the topics. While the record exists, the owner's deletion waits. */
  enum Report {
    CURRENT,
    /** The host does not show the object at present, so an earlier record stays. */
    LAST_KNOWN,
    NONE
  }

  private static final ClaimPlan GONE =
      new ClaimPlan(Report.NONE, HostObject.EMPTY, Optional.empty(), Optional.empty());

  /**
   * @param seen whether the last record showed the object
   */
  static ClaimPlan of(Claim claim, HostView host, boolean seen) {
    Lookup lookup = host.find(claim.object());
    boolean released = claim.demand() == Demand.RELEASED;
    return switch (lookup.state()) {
      case FOUND -> planFound(claim, lookup.object().orElseThrow());
      case ABSENT -> claim.demand() == Demand.WANTED ? planMissing(claim, host) : GONE;
      case NOT_INSTALLED -> released ? GONE : blocked(Report.CURRENT, describe(lookup));
      case UNUSABLE -> released && !seen ? GONE : blocked(Report.LAST_KNOWN, describe(lookup));
      // Every start comes here, and must not disturb the Machines that run.
      case PENDING ->
          seen
              ? new ClaimPlan(
                  Report.LAST_KNOWN, HostObject.EMPTY, Optional.empty(), Optional.empty())
              : blocked(Report.CURRENT, describe(lookup));
    };
  }

  private static ClaimPlan planFound(Claim claim, HostObject object) {
    HostWrite own = HostWrite.of(Action.OWN, claim);
    boolean released = claim.demand() == Demand.RELEASED;
    Optional<Owner> rival = own.findRival(object);
    if (rival.isPresent()) {
      Note obstacle =
          Note.of(
              BridgeReason.ControlledByOther,
              "%s is already owned by %s %s; change the reference to an object that is not in use",
              claim.object(),
              rival.get().getKind(),
              rival.get().getName());
      return released ? GONE : blocked(Report.CURRENT, obstacle);
    }
    Optional<HostWrite> write;
    if (claim.paused()) {
      write = Optional.empty();
    } else if (released && own.isOwnerOf(object)) {
      write = Optional.of(HostWrite.of(Action.DELETE, claim)).filter(_ -> !object.isDeleting());
    } else {
      // A provider needs the owner also to delete its object.
      write = own.planOwnership(object).map(_ -> own);
    }
    return new ClaimPlan(Report.CURRENT, object, write, Optional.empty());
  }

  private static ClaimPlan planMissing(Claim claim, HostView host) {
    if (claim.template().isEmpty()) {
      return blocked(
          Report.CURRENT,
          Note.of(BridgeReason.ObjectDoesNotExist, "%s does not exist", claim.object()));
    }
    if (claim.paused()) {
      return blocked(
          Report.CURRENT,
          Note.of(
              BridgeReason.Paused,
              "%s will be created when the cluster is no longer paused",
              claim.object()));
    }
    ObjectName template = claim.template().get().name();
    Lookup lookup = host.find(template);
    return switch (lookup.state()) {
      case FOUND ->
          new ClaimPlan(
              Report.CURRENT,
              HostObject.EMPTY,
              Optional.of(HostWrite.of(Action.CLONE, claim)),
              Optional.of(Note.of(BridgeReason.Cloning, "cloning %s", template)));
      case ABSENT ->
          blocked(
              Report.CURRENT,
              Note.of(BridgeReason.TemplateDoesNotExist, "%s does not exist", template));
      case NOT_INSTALLED, UNUSABLE, PENDING -> blocked(Report.CURRENT, describe(lookup));
    };
  }

  private static Note describe(Lookup lookup) {
    BridgeReason reason =
        switch (lookup.state()) {
          case NOT_INSTALLED -> BridgeReason.KindNotInstalled;
          case UNUSABLE -> BridgeReason.KindNotUsable;
          default -> BridgeReason.WaitingForHost;
        };
    return new Note(reason, lookup.message());
  }

  private static ClaimPlan blocked(Report report, Note obstacle) {
    return new ClaimPlan(report, HostObject.EMPTY, Optional.empty(), Optional.of(obstacle));
  }
}
