package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Image;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One container of a Pod: it is started, probed, and started again after its end, with growing
 * pauses. Only the Pods' thread uses it.
 */
final class Container {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
  private static final Duration STEADY = Duration.ofMinutes(10);

  private final PodHost host;
  private final RunningPod pod;
  private final JsonNode spec;
  private final boolean init;
  private final Image image;
  private final List<Probe> probes = new ArrayList<>();
  private ContainerProcess process;
  private Launch launch;
  private ScheduledFuture<?> restart;
  private ScheduledFuture<?> killing;
  private Duration pause = Duration.ZERO;
  private String startedAt = "";
  private long startedNanos;
  private int restarts;
  private boolean runsBefore;
  private boolean started;
  private boolean ready;
  private boolean ended;
  private ObjectNode state = waiting("ContainerCreating", "");
  private ObjectNode lastState = Json.object();

  /**
   * @param before its status when an earlier simulator ran it, or nothing
   */
  Container(PodHost host, RunningPod pod, JsonNode spec, boolean init, JsonNode before) {
    this.host = host;
    this.pod = pod;
    this.spec = spec;
    this.init = init;
    this.image = host.images().find(spec.path("image").asText()).orElse(null);
    boolean ran = before.path("state").has("running") || before.path("restartCount").asInt() > 0;
    this.restarts = before.path("restartCount").asInt() + (ran ? 1 : 0);
    this.ended = before.path("state").has("terminated");
    if (ended) {
      this.state = (ObjectNode) before.path("state").deepCopy();
      this.restarts = before.path("restartCount").asInt();
    }
  }

  private static ObjectNode waiting(String reason, String message) {
    ObjectNode state = Json.object();
    ObjectNode waiting = state.putObject("waiting").put("reason", reason);
    if (!message.isEmpty()) {
      waiting.put("message", message);
    }
    return state;
  }

  String name() {
    return spec.path("name").asText();
  }

  boolean hasImage() {
    return image != null;
  }

  void await(String reason, String message) {
    state = waiting(reason, message);
  }

  boolean runs() {
    return process != null;
  }

  /** Whether it ended and stays so. */
  boolean ended() {
    return ended;
  }

  boolean succeeded() {
    return ended && exitCode() == 0;
  }

  int restarts() {
    return restarts;
  }

  private int exitCode() {
    return state.at("/terminated/exitCode").asInt();
  }

  /** Whether containers after this one may start. */
  boolean letsOthersStart() {
    return sidecar() ? started : succeeded();
  }

  private boolean sidecar() {
    return init && spec.path("restartPolicy").asText().equals("Always");
  }

  boolean everRan() {
    return runsBefore || restarts > 0 || ended;
  }

  boolean ready() {
    return ready;
  }

  /** Starts it unless it runs, has ended or waits for its next start. */
  void start() {
    if (process != null || ended || restart != null) {
      return;
    }
    JsonNode object = pod.object();
    JsonNode user = spec.at("/securityContext/runAsUser");
    JsonNode podUser = object.at("/spec/securityContext/runAsUser");
    boolean root = (user.isMissingNode() ? podUser : user).asText().equals("0");
    boolean refused =
        object.at("/spec/securityContext/runAsNonRoot").asBoolean()
            || spec.at("/securityContext/runAsNonRoot").asBoolean();
    if (root && refused) {
      state =
          waiting(
              "CreateContainerConfigError",
              "container's runAsUser breaks non-root policy (container: " + name() + ")");
      return;
    }
    try {
      launch = Launch.of(host, pod.folder(), pod.volumes(), object, spec, image);
    } catch (NotYetException missing) {
      state = waiting("CreateContainerConfigError", missing.getMessage());
      return;
    }
    try {
      ContainerProcess begun =
          ContainerProcess.start(launch.command(), launch.environment(), launch.folder(), log());
      process = begun;
      begun.onExit().thenAccept(code -> pod.run(() -> exited(begun, code)));
    } catch (IOException e) {
      state = waiting("CreateContainerError", String.valueOf(e.getMessage()));
      return;
    }
    startedAt = host.writer().now();
    startedNanos = System.nanoTime();
    runsBefore = true;
    state = Json.object();
    state.putObject("running").put("startedAt", startedAt);
    if (spec.has("startupProbe")) {
      probe("startupProbe", this::startup);
    } else {
      startup(true);
    }
  }

  Path log() {
    return log(restarts);
  }

  Path log(int run) {
    return pod.folder().resolve("logs").resolve(name() + "-" + run + ".log");
  }

  private void probe(String kind, Consumer<Boolean> changed) {
    Probe probe =
        new Probe(
            host,
            pod.address(),
            spec,
            spec.path(kind),
            launch,
            pod.folder().resolve("logs").resolve(name() + "-probes.log"),
            (good, why) -> {
              if (!good) {
                String word =
                    kind.substring(0, 1).toUpperCase(java.util.Locale.ROOT)
                        + kind.substring(1, kind.length() - 5);
                pod.event("Unhealthy", word + " probe failed: " + why);
              }
              changed.accept(good);
              pod.changed();
            });
    probes.add(probe);
    probe.start();
  }

  private void startup(boolean good) {
    if (!good) {
      unhealthy("startup");
      return;
    }
    if (started) {
      return;
    }
    started = true;
    cancelProbes();
    if (spec.has("readinessProbe")) {
      probe("readinessProbe", holds -> ready = holds);
    } else {
      ready = true;
    }
    if (spec.has("livenessProbe")) {
      probe(
          "livenessProbe",
          holds -> {
            if (!holds) {
              unhealthy("liveness");
            }
          });
    }
  }

  private void unhealthy(String probe) {
    if (killing == null) {
      pod.event(
          "Killing", "Container " + name() + " failed " + probe + " probe, will be restarted");
      stop(pod.object().at("/spec/terminationGracePeriodSeconds").asLong(30));
    }
  }

  private void cancelProbes() {
    probes.forEach(Probe::cancel);
    probes.clear();
  }

  private void exited(ContainerProcess which, int code) {
    if (process != which) {
      return;
    }
    process = null;
    cancelProbes();
    started = false;
    ready = false;
    if (killing != null) {
      killing.cancel(false);
      killing = null;
    }
    ObjectNode terminated = Json.object();
    terminated
        .putObject("terminated")
        .put("exitCode", code)
        .put("reason", code == 0 ? "Completed" : "Error")
        .put("startedAt", startedAt)
        .put("finishedAt", host.writer().now())
        .put("containerID", id(which));
    if (pod.leaving() || !startsAgain(code)) {
      ended = true;
      state = terminated;
      pod.changed();
      return;
    }
    lastState = terminated;
    if (System.nanoTime() - startedNanos > STEADY.toNanos()) {
      pause = Duration.ZERO;
    }
    state =
        waiting(
            "CrashLoopBackOff",
            "back-off %ds restarting failed container=%s pod=%s"
                .formatted(pause.toSeconds(), name(), pod.object().at("/metadata/name").asText()));
    restart =
        host.loop()
            .schedule(
                () -> {
                  restart = null;
                  restarts++;
                  pod.changed();
                },
                pause.toMillis(),
                TimeUnit.MILLISECONDS);
    Duration next = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
    pause = next.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : next;
    pod.changed();
  }

  private boolean startsAgain(int code) {
    String policy = pod.object().at("/spec/restartPolicy").asText("Always");
    if (sidecar()) {
      return true;
    }
    return !policy.equals("Never") && (code != 0 || policy.equals("Always") && !init);
  }

  /** Asks it to end, and kills it when it has not after the seconds. */
  void stop(long graceSeconds) {
    if (restart != null) {
      restart.cancel(false);
      restart = null;
    }
    if (process == null) {
      ended |= pod.leaving();
      return;
    }
    if (killing != null) {
      return;
    }
    cancelProbes();
    ready = false;
    ContainerProcess asked = process;
    killing = host.loop().schedule(asked::kill, graceSeconds, TimeUnit.SECONDS);
    JsonNode hook = spec.at("/lifecycle/preStop");
    if (hook.has("sleep")) {
      host.loop()
          .schedule(
              () -> asked.signal(image.stopSignal()),
              hook.at("/sleep/seconds").asLong(),
              TimeUnit.SECONDS);
    } else if (hook.has("exec")) {
      before(hook.path("exec")).whenComplete((_, _) -> asked.signal(image.stopSignal()));
    } else {
      asked.signal(image.stopSignal());
    }
  }

  private CompletableFuture<Integer> before(JsonNode exec) {
    List<String> words = Json.stream(exec.path("command")).map(JsonNode::asText).toList();
    try {
      return ContainerProcess.start(words, launch.environment(), launch.folder(), log()).onExit();
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Ends it at once, as when its machine loses power; done when it has ended. */
  CompletableFuture<?> kill() {
    cancelProbes();
    if (restart != null) {
      restart.cancel(false);
    }
    ContainerProcess running = process;
    process = null;
    ended = true;
    if (running == null) {
      return CompletableFuture.completedFuture(0);
    }
    running.kill();
    return running.onExit();
  }

  private static String id(ContainerProcess process) {
    return "process://" + process.pid();
  }

  ObjectNode status() {
    ObjectNode status = Json.object().put("name", name());
    status.put("ready", ready || init && succeeded()).put("started", started);
    status.put("restartCount", restarts);
    status.put("image", spec.path("image").asText()).put("imageID", "");
    if (process != null) {
      status.put("containerID", id(process));
    } else if (lastState.has("terminated") || state.has("terminated")) {
      JsonNode last = state.has("terminated") ? state : lastState;
      status.set("containerID", last.at("/terminated/containerID"));
    }
    status.set("state", state.deepCopy());
    status.set("lastState", lastState.deepCopy());
    return status;
  }
}
