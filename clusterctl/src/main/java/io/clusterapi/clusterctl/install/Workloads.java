package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tries, stops and awaits the Pods of an installation. */
record Workloads(Host host) {
  private static final String NAME = "app.kubernetes.io/name";
  private static final String SERVICES = "app.kubernetes.io/component=service";
  private static final String TRIAL = "capi-trial";
  private static final ObjectId TRIAL_POD = ObjectId.own("v1", "Pod", TRIAL);

  /** Waits until the servers and services are ready, and commands reach them through the host. */
  void awaitReady(Release release) {
    awaitRollout(release.ids().stream().filter(ObjectId::runsPods).toList());
    new ManagementApi(host, release).await();
  }

  /** Applies Kafka and PostgreSQL, where the release has them, and waits for them. */
  void startServers(Release release) {
    List<ObjectId> servers = release.ofKind("StatefulSet").stream().map(ObjectId::of).toList();
    host.apply(release, servers::contains);
    // A StatefulSet does not replace a Pod that never started, even when its template is mended.
    host.await(
        servers,
        () -> {
          servers.stream()
              .flatMap(server -> host.pods(NAME + "=" + server.name()).stream())
              .filter(Readiness::failed)
              .map(ObjectId::of)
              .forEach(host::delete);
          return List.of();
        });
    awaitRollout(servers);
  }

  /**
   * Replaces the Pods of one service after the other, and waits until the old ones have ended. The
   * newer gateway routes kinds that only the newer services have, so it comes last and goes first.
   */
  void roll(Release release, boolean back) {
    endTrial();
    startServers(release);
    List<ObjectId> services =
        release.ofKind("Deployment").stream()
            .map(ObjectId::of)
            .sorted(Comparator.comparing(id -> id.name().equals("gateway") != back))
            .toList();
    for (ObjectId service : services) {
      host.apply(release, service::equals);
      awaitRollout(List.of(service));
      host.say("   " + service.name() + " has been replaced");
    }
    awaitReady(release);
    awaitEnd(pod -> pod.path("metadata").has("deletionTimestamp"));
  }

  /** Whether all Pods of the release are ready at this moment. */
  boolean areReady(Release release) {
    return unfinished(release.ids().stream().filter(ObjectId::runsPods).toList())
        .findAny()
        .isEmpty();
  }

  void awaitRollout(List<ObjectId> workloads) {
    host.await(
        workloads,
        () -> unfinished(workloads).map(ObjectId::toString).toList(),
        () ->
            unfinished(workloads).map(id -> id + ": " + why(id).replace("\n", "\n    ")).toList());
  }

  private Stream<ObjectId> unfinished(List<ObjectId> workloads) {
    return workloads.stream().filter(id -> !Readiness.rolledOut(host.require(id)));
  }

  private String why(ObjectId workload) {
    return new PodReasons(host)
        .findFirst(NAME + "=" + workload.name())
        .orElseGet(() -> Readiness.why(host.require(workload)));
  }

  /** Scales the services among the objects to zero, and waits until their processes have ended. */
  void stop(List<ObjectId> objects) {
    endTrial();
    ObjectNode none = JsonNodeFactory.instance.objectNode();
    none.putObject("spec").put("replicas", 0);
    List<ObjectId> services =
        objects.stream()
            .filter(id -> id.kind().equals("Deployment"))
            .filter(id -> host.patch(id, none).isPresent())
            .toList();
    awaitRollout(services);
    awaitEnd(pod -> !Readiness.ended(pod));
  }

  /** A Deployment does not count Pods that are shutting down. */
  private void awaitEnd(Predicate<ObjectNode> leaving) {
    host.await(
        List.of(TRIAL_POD),
        () ->
            host.pods(SERVICES).stream()
                .filter(leaving)
                .map(pod -> ObjectId.of(pod) + " is still running")
                .toList());
  }

  /**
   * Runs one Pod of a service until it is ready. The Pod gets no requests and never leads, so it
   * migrates nothing, and as a gateway it reads no manifests. That tests the image, the settings
   * and the way to the servers.
   */
  void trial(ObjectNode deployment) {
    String service = ObjectId.of(deployment).name();
    host.say("   trying " + service);
    endTrial();
    host.api().create(trialPod(deployment));
    host.await(
        List.of(TRIAL_POD),
        () -> checkTrial(service, Readiness::why),
        () -> checkTrial(service, new PodReasons(host)::explain));
  }

  private List<String> checkTrial(String service, Function<ObjectNode, String> why) {
    ObjectNode pod = host.require(TRIAL_POD);
    if (Readiness.failed(pod)) {
      throw new Host.Hopeless("The new " + service + " does not start: " + Readiness.why(pod));
    }
    return Readiness.has(pod, "Ready")
        ? List.of()
        : List.of("the new " + service + ": " + why.apply(pod));
  }

  void endTrial() {
    host.delete(TRIAL_POD);
    host.await(
        List.of(TRIAL_POD),
        () -> host.get(TRIAL_POD).stream().map(_ -> TRIAL_POD + " is still running").toList());
  }

  private static ObjectNode trialPod(ObjectNode deployment) {
    ObjectNode template = deployment.at("/spec/template").deepCopy();
    ObjectNode pod = TRIAL_POD.manifest();
    pod.withObjectProperty("metadata")
        .set("labels", template.withObject("/metadata/labels").put(NAME, TRIAL));
    ObjectNode spec = template.withObjectProperty("spec").put("restartPolicy", "Never");
    spec.remove("topologySpreadConstraints");
    ArrayNode env =
        spec.withObject("/containers/0")
            .put("terminationMessagePolicy", "FallbackToLogsOnError")
            .withArrayProperty("env");
    env.addObject().put("name", "capi.leadership.candidate").put("value", "false");
    if (ObjectId.of(deployment).name().equals("gateway")) {
      env.addObject().put("name", "mp.messaging.incoming.manifests.enabled").put("value", "false");
    }
    return pod.set("spec", spec);
  }
}
