package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ImagePin;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Presence;
import io.clusterapi.rollout.RefreshStart;
import io.clusterapi.rollout.RolloutReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Two workers with an age and an image behind the real {@link RolloutGate}, and the provider that
 * reports their images. An image whose name ends in "bad" makes the Cluster unhealthy. Like a
 * WorkloadCheck, that stops all replacements but those of such workers.
 */
final class AgingWorkers {
  static final String LOOKUP = "ubuntu";

  record Host(Instant created, String image) {
    boolean isBad() {
      return image.endsWith("bad");
    }
  }

  final List<Host> hosts = new ArrayList<>();

  /** All replacements, in their order. */
  final List<Host> boots = new ArrayList<>();

  private final FleetWorld.Member member;
  private final List<String> images;
  private final MachineDeployment owner =
      ClusterWorld.read(
          "{\"kind\":\"MachineDeployment\",\"metadata\":{\"name\":\"aging\",\"annotations\":{}}}",
          MachineDeployment.class);
  private RolloutGate gate;
  private boolean broken;

  /**
   * @param images of the cloud, newest first
   */
  AgingWorkers(FleetWorld.Member member, List<String> images) {
    this.member = member;
    this.images = images;
    hosts.add(new Host(now(), images.getFirst()));
    hosts.add(hosts.getFirst());
  }

  Optional<String> findPin() {
    return ImagePin.inForce(annotations(), Map.of()).map(pin -> pin.images().get(LOOKUP));
  }

  List<String> runs() {
    return hosts.stream().map(Host::image).distinct().sorted().toList();
  }

  Instant oldest() {
    return hosts.stream().map(Host::created).min(Instant::compareTo).orElseThrow();
  }

  /** Reads the Cluster, and publishes what the owner and the provider know. */
  void report() {
    RefreshStart.follow(owner, annotations(), now());
    RefreshGate.Facts age =
        new RefreshGate.Facts(oldest(), Distance.of(findOutdated().isPresent(), true));
    gate =
        RolloutGate.of(
            owner,
            Obstacles.of(owner, member.world.cluster),
            RolloutStep.stateOf(member.world.cluster()),
            now(),
            () ->
                new RolloutGate.Facts(Distance.REACHED, "same", null, 0, null, null)
                    .withRefresh(age));
    gate.writeReport(owner);
    Meta meta = ClusterWorld.meta("MachineDeployment", "aging");
    meta.setAnnotations(Map.copyOf(owner.getMetadata().getAnnotations()));
    member.world.cluster.publish(
        MachineDeploymentDesired.newBuilder().setMeta(meta).setReplicas(2).build());

    List.of(
            member.world.cluster.view(ControlPlaneDesired.class).orElseThrow().getMeta(),
            member.meta)
        .forEach(this::reportNoMachines);

    List<ImageReport.Image> listed =
        images.stream()
            .map(name -> new ImageReport.Image(name, null, Presence.Exists, runs().contains(name)))
            .toList();
    ImageReport report =
        new ImageReport(
            List.of(
                new ImageReport.Lookup(LOOKUP, true, listed, Presence.Exists, null, List.of())));
    InfraClusterObserved cloud =
        InfraClusterObserved.newBuilder(
                member.world.cluster.view(InfraClusterObserved.class).orElseThrow())
            .build();
    cloud
        .getMeta()
        .setAnnotations(Map.of(RolloutAnnotations.IMAGES, Mapper.valueToTree(report).toString()));
    member.world.cluster.publish(cloud);
  }

  /** The Cluster's other owners have no part in a refresh. */
  private void reportNoMachines(Meta other) {
    RolloutReport done =
        new RolloutReport(
            RolloutReport.State.Done, "same", null, 0, null, null, "same", false, false);
    Map<String, String> marks = new HashMap<>(other.getAnnotations());
    marks.put(
        RolloutAnnotations.REPORT,
        Mapper.valueToTree(
                RolloutReport.of(marks)
                    .orElse(done)
                    .withRefresh(new RolloutReport.Refresh(null, null, RolloutReport.State.Done)))
            .toString());
    other.setAnnotations(marks);
  }

  /** Returns whether it has replaced a worker. */
  boolean replace() {
    report();
    Optional<Host> next =
        findOutdated().filter(host -> gate.hasRefreshPermit() && (!broken || host.isBad()));
    next.ifPresent(this::boot);
    return next.isPresent();
  }

  void repair() {
    boot(hosts.getFirst());
  }

  private void boot(Host former) {
    Host host = new Host(now(), findPin().orElse(images.getFirst()));
    hosts.remove(former);
    hosts.add(host);
    boots.add(host);
    if (broken != hosts.stream().anyMatch(Host::isBad)) {
      broken = !broken;
      member.setAvailable(!broken);
    }
  }

  private Optional<Host> findOutdated() {
    return RefreshStart.of(owner)
        .flatMap(start ->
            hosts.stream()
                .filter(host -> host.created().isBefore(start.at()))
                .max(Comparator.comparing(Host::isBad)));
  }

  private Map<String, String> annotations() {
    return member.world.cluster().getMetadata().getAnnotations();
  }

  private Instant now() {
    return member.world.cluster.now();
  }
}
