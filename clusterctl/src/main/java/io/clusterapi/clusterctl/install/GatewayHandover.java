package io.clusterapi.clusterctl.install;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * Moves the host's connection to a new gateway while the old gateway still runs. Up to release 0.5,
 * a gateway cuts the calls of that connection when it stops (ADR 0075). Any later upgrade or
 * rollback takes these changes back.
 */
record GatewayHandover(Host host, Release next) {
  private static final String FIRST_QUIET_VERSION = "0.6.0";
  private static final ObjectId DEPLOYMENT = ObjectId.own("apps/v1", "Deployment", "gateway");
  private static final ObjectId SERVICE = ObjectId.own("v1", "Service", "gateway");
  private static final String PODS = "app.kubernetes.io/name=gateway";
  private static final String HASH = "pod-template-hash";
  private static final String IMAGE = "/spec/containers/0/image";

  /** Kubernetes wants less than the Deployment's deadline of ten minutes. */
  private static final int OLD_PODS_STAY_SECONDS = 300;

  /** No object tells when the nodes have new routes, or when the host's open calls have ended. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The caller applies the gateway's Deployment afterwards, which ends the old Pods. */
  void takeOverFrom(Release running) {
    ObjectNode deployment = copy(DEPLOYMENT);
    JsonNode image = deployment.at("/spec/template" + IMAGE);
    if (!new Semver(running.version()).isLowerThan(FIRST_QUIET_VERSION)
        || listReady().allMatch(pod -> pod.at(IMAGE).equals(image))) {
      return;
    }
    deployment.withObject("/spec").put("minReadySeconds", OLD_PODS_STAY_SECONDS);
    host.api().applyOnServer(deployment);
    host.await(
        List.of(DEPLOYMENT),
        () ->
            findHash(image).isPresent()
                ? List.of()
                : List.of(
                    DEPLOYMENT
                        + ": "
                        + new PodReasons(host).findFirst(PODS).orElse("it has no new Pod")));
    findHash(image).ifPresent(this::reconnectTo);
  }

  private void reconnectTo(JsonNode hash) {
    host.say("   the cluster's API server is switching to the new gateway");
    ObjectNode narrowed = copy(SERVICE);
    narrowed.withObject("/spec/selector").set(HASH, hash);
    host.api().applyOnServer(narrowed);
    pause();
    next.ofKind("APIService").stream().map(ObjectId::of).forEach(this::touchAuthority);
    pause();
    host.apply(next, SERVICE::equals);
  }

  /**
   * The host has one pool of connections for each text of an authority, even with the same
   * certificate.
   */
  private void touchAuthority(ObjectId service) {
    String pem =
        new String(
            Base64.getDecoder().decode(host.require(service).at("/spec/caBundle").asText()),
            US_ASCII);
    if (!pem.isEmpty()) {
      ObjectNode patch = JsonNodeFactory.instance.objectNode();
      patch
          .putObject("spec")
          .put("caBundle", Base64.getEncoder().encodeToString((pem + "\n").getBytes(US_ASCII)));
      host.patch(service, patch);
    }
  }

  private Optional<JsonNode> findHash(JsonNode image) {
    return listReady()
        .filter(pod -> pod.at(IMAGE).equals(image))
        .map(pod -> pod.at("/metadata/labels/" + HASH))
        .findFirst();
  }

  private Stream<ObjectNode> listReady() {
    return host.pods(PODS).stream()
        .filter(
            pod ->
                Readiness.has(pod, "Ready")
                    && pod.at("/metadata/labels").has(HASH)
                    && !pod.path("metadata").has("deletionTimestamp"));
  }

  private ObjectNode copy(ObjectId id) {
    return next.objects().stream()
        .filter(object -> ObjectId.of(object).equals(id))
        .findFirst()
        .orElseThrow()
        .deepCopy();
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Text.failure("Interrupted while waiting.", "Run the command again to resume.");
    }
  }
}
