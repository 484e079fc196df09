package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.maas.planning.Params;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.DescribedDriver;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Allocates and deploys machines. The allocation carries the UID of the MaasMachine as {@code
 * agent_name}, so the provider finds the machine again if the answer is lost. Upstream sets no
 * mark, so a crash right after the allocation leaks a machine.
 */
final class MachineDriver extends DescribedDriver {
  /** How long MAAS must show a machine as released before the provider believes it. */
  private static final Duration DOUBT = Duration.ofSeconds(10);

  private static final Duration LOOK_AGAIN = Duration.ofSeconds(4);

  private final MaasClient maas;
  private final BootstrapData bootstrap;
  private final boolean markBroken;
  private final SteadyClock clock;
  private final Absences absences;

  /** Owners whose machine is still in use although MAAS does not list it as theirs. */
  private final Absences unlisted;

  /** When MAAS first showed a machine as released, by identifier. */
  private final Map<String, Long> doubted = new ConcurrentHashMap<>();

  MachineDriver(MaasClient maas, BootstrapData bootstrap, boolean markBroken, SteadyClock clock) {
    this.maas = maas;
    this.bootstrap = bootstrap;
    this.markBroken = markBroken;
    this.clock = clock;
    this.absences = new Absences(clock);
    this.unlisted = new Absences(clock);
  }

  @Override
  public String kind() {
    return PartKinds.MACHINE;
  }

  // ---------------------------------------------------------------- making

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return allocated(attempt).map(all -> all.stream().map(HostView::id).findFirst());
  }

  private Uni<List<HostView>> allocated(PartTry attempt) {
    return maas.get(
            attempt.account(),
            "Searching the machine of " + attempt.owner().name(),
            "machines/",
            Form.of("agent_name", attempt.owner().mark()))
        .map(
            answer -> {
              List<HostView> found = new java.util.ArrayList<>();
              answer.forEach(machine -> found.add(new HostView(machine)));
              return found;
            });
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Params.Host host = attempt.parameters(Params.Host.class);
    Form form =
        Form.of("agent_name", attempt.owner().mark())
            .with("cpu_count", host.cpu())
            .with("mem", host.memory())
            .withIf(host.disk() != null && host.disk() > 0, "storage", "root:" + host.disk())
            .withIf(!host.pool().isEmpty(), "pool", host.pool())
            .withIf(!host.zone().isEmpty(), "zone", host.zone())
            .with(
                "comment",
                "For MaasMachine %s/%s of cluster %s"
                    .formatted(host.namespace(), host.machine(), host.cluster()));
    for (String tag : host.tags()) {
      form = form.with("tags", tag);
    }
    return maas.post(
            attempt.account(),
            "Allocating a machine for " + attempt.owner().name(),
            "machines/?op=allocate",
            form)
        .map(answer -> new HostView(answer).id());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return read(attempt, id)
        .flatMap(
            found ->
                switch (found.state()) {
                  case HostView.ALLOCATED -> deploy(attempt, id);
                  case HostView.DEPLOYED -> running(attempt, found);
                  default -> {
                    ours(attempt, found);
                    yield Uni.createFrom().item(PartOutcome.pending(id, found.attributes()));
                  }
                });
  }

  // Not reported as ended: an answer from before the allocation looks the same, so the provider
  // asks several times before it believes this one.
  private static void ours(PartTry attempt, HostView found) {
    if (!found.owner().equals(attempt.owner().mark())) {
      throw released(found.id());
    }
  }

  private static CloudException released(String id) {
    return MaasFailures.exception(
        Category.NOT_FOUND,
        "",
        "Machine %s was released, but not by this provider, or it has another user".formatted(id));
  }

  private Uni<HostView> read(PartTry attempt, String id) {
    return maas.get(attempt.account(), "Reading machine " + id, "machines/" + id + "/", Form.NONE)
        .map(HostView::new);
  }

  private Uni<PartOutcome> deploy(PartTry attempt, String id) {
    Params.Host host = attempt.parameters(Params.Host.class);
    return exactImage(attempt, Image.parse(host.image()))
        .flatMap(exact -> stillOurs(attempt, id))
        .flatMap(
            ours ->
                maas.post(
                    attempt.account(),
                    "Marking machine " + id,
                    "machines/" + id + "/?op=set_owner_data",
                    Form.of(HostView.OWNER_UID, attempt.owner().mark())
                        .with("capi-cluster", host.cluster())
                        .with("capi-machine", host.namespace() + "/" + host.machine())))
        .flatMap(marked -> withoutSwap(attempt, id))
        .flatMap(ready -> bootstrap.read(host.namespace(), host.secret()))
        .invoke(data -> refuseIgnition(host, data))
        .flatMap(
            data ->
                maas.post(
                    attempt.account(),
                    "Deploying %s to machine %s".formatted(host.image(), id),
                    "machines/" + id + "/?op=deploy",
                    deployment(host, data)))
        .map(answer -> PartOutcome.pending(id, new HostView(answer).attributes()))
        .onFailure(failure -> CloudException.is(failure, Category.INVALID))
        .call(failure -> release(attempt, id));
  }

  private static void refuseIgnition(Params.Host host, byte[] data) {
    if (IgnitionData.version(data).isPresent()) {
      throw MaasFailures.exception(
          Category.INVALID,
          "",
          ("The bootstrap data in Secret %s has the format ignition, and MAAS deploys only with"
                  + " cloud-init: set format to cloud-config in the KubeadmControlPlane or KubeadmConfigTemplate, and replace the Machine")
              .formatted(host.secret()));
    }
  }

  /** Fails while MAAS might deploy another image instead. */
  private Uni<Void> exactImage(PartTry attempt, Image image) {
    return maas.get(attempt.account(), "Listing images", "boot-resources/", Form.NONE)
        .map(all -> image.findMixUp(Image.parseAll(all)))
        .invoke(
            mixUp -> {
              if (mixUp.isPresent()) {
                throw MaasFailures.exception(Category.NOT_YET, "", "spec.image: " + mixUp.get());
              }
            })
        .replaceWithVoid();
  }

  /** Checks the owner: the machine may have been released and allocated to somebody else. */
  private Uni<Void> stillOurs(PartTry attempt, String id) {
    return allocated(attempt)
        .map(
            all -> {
              if (all.stream().noneMatch(machine -> machine.id().equals(id))) {
                throw released(id);
              }
              return null;
            });
  }

  // The kubelet refuses to start with swap. Templates disable swap as well, and in some
  // installations only administrators may change this setting
  // (spectrocloud-public/cluster-api-provider-maas#85), so a refusal does not stop the deployment.
  private Uni<Void> withoutSwap(PartTry attempt, String id) {
    return maas.put(
            attempt.account(),
            "Disabling swap on machine " + id,
            "machines/" + id + "/",
            Form.of("swap_size", 0))
        .replaceWithVoid()
        .onFailure(failure -> CloudException.is(failure, Category.UNAUTHORIZED))
        .recoverWithNull();
  }

  private static Form deployment(Params.Host host, byte[] userData) {
    Image image = Image.parse(host.image());
    return Form.of("distro_series", image.series())
        .with("user_data", Base64.getEncoder().encodeToString(userData))
        .withIf(host.inMemory(), "ephemeral_deploy", true);
  }

  private Uni<PartOutcome> running(PartTry attempt, HostView found) {
    ours(attempt, found);
    PartOutcome ready = PartOutcome.ready(found.id(), found.attributes());
    return found.off()
        ? maas.post(
                attempt.account(),
                "Switching machine %s on".formatted(found.id()),
                "machines/" + found.id() + "/?op=power_on",
                Form.of("comment", "The machine is deployed but was switched off"))
            .map(answer -> PartOutcome.ready(found.id(), new HostView(answer).attributes()))
        : Uni.createFrom().item(ready);
  }

  // ---------------------------------------------------------------- releasing

  /**
   * Releases every machine that is allocated for this object, not only the known one, since a lost
   * answer may have led to a second allocation. Machines that meanwhile belong to others stay.
   */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return allocated(attempt)
        .flatMap(
            all -> {
              if (all.isEmpty()) {
                return nothingAllocated(attempt, id);
              }
              absences.found(id);
              unlisted.found(attempt.owner().mark());
              return Multi.createFrom()
                  .iterable(all)
                  .onItem()
                  .transformToUniAndConcatenate(found -> giveBack(attempt, found))
                  .collect()
                  .asList()
                  .map(done -> PartOutcome.going(id));
            });
  }

  private Uni<PartOutcome> nothingAllocated(PartTry attempt, String id) {
    return LimitedCalls.absentIfUnknown(read(attempt, id))
        .flatMap(
            left -> {
              if (left != null
                  && !HostView.free(left.state())
                  && left.owner().equals(attempt.owner().mark())) {
                absences.found(id);
                return left.leaving()
                    ? Uni.createFrom().item(PartOutcome.going(id))
                    : releasedInVain(attempt, left);
              }
              // An answer from before the allocation looks the same. Believing it would leak the
              // machine, so MAAS must repeat it for a while.
              if (!absences.believed(id)) {
                throw lookingAgain("MAAS shows machine %s as already released".formatted(id));
              }
              return Uni.createFrom().item(PartOutcome.gone());
            });
  }

  /**
   * Releases a machine again that MAAS could not switch off. MAAS removes {@code agent_name} when
   * it begins to release a machine. If that fails it restores the state but not the name, and the
   * machine keeps running.
   */
  private Uni<PartOutcome> releasedInVain(PartTry attempt, HostView left) {
    // An answer from before the release looks the same, and the machine may belong to somebody else
    // by now.
    if (!unlisted.believed(attempt.owner().mark())) {
      throw lookingAgain(
          "Machine %s was released, but MAAS still shows it as %s"
              .formatted(left.id(), left.state()));
    }
    return giveBack(attempt, left).map(done -> PartOutcome.going(left.id()));
  }

  private static OperationFailure lookingAgain(String found) {
    return OperationFailure.throttled(
        "LookingAgain", found + "; the provider will check again", LOOK_AGAIN);
  }

  private Uni<Void> giveBack(PartTry attempt, HostView found) {
    if (found.leaving()) {
      return Uni.createFrom().voidItem();
    }
    return markBroken && found.state().equals(HostView.FAILED)
        ? maas.post(
                attempt.account(),
                "Marking machine %s broken".formatted(found.id()),
                "machines/" + found.id() + "/?op=mark_broken",
                Form.of(
                    "comment",
                    "Its deployment for %s/%s failed: %s. Mark it fixed to have it used again"
                        .formatted(
                            attempt.owner().namespace(), attempt.owner().name(), found.said())))
            .replaceWithVoid()
        : release(attempt, found.id());
  }

  private Uni<Void> release(PartTry attempt, String id) {
    return LimitedCalls.unlessGone(
        maas.post(
            attempt.account(),
            "Releasing machine " + id,
            "machines/" + id + "/?op=release",
            Form.of(
                "comment",
                "MaasMachine %s/%s no longer needs it"
                    .formatted(attempt.owner().namespace(), attempt.owner().name()))));
  }

  // ---------------------------------------------------------------- observing

  @Override
  public int batch() {
    return 100;
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return maas.get(account, "Listing machines", "machines/", Form.all("id", ids))
        .map(
            answer -> {
              Map<String, Sighting> found = new HashMap<>();
              for (JsonNode machine : answer) {
                HostView host = new HostView(machine);
                found.put(host.id(), sighting(host));
              }
              return found;
            });
  }

  private static final String OWNER = "owner";

  private static Sighting sighting(HostView host) {
    Map<String, String> attributes = new HashMap<>(host.attributes());
    attributes.put(OWNER, host.owner());
    String id = host.id();
    return switch (host.state()) {
      case HostView.DEPLOYED ->
          host.off()
              ? Sighting.drift(id, attributes, "The machine is switched off")
              : Sighting.of(id, Presence.READY, attributes);
      // MAAS returns a machine to this state when it cannot switch it on or has no address for it.
      case HostView.ALLOCATED ->
          new Sighting(id, Presence.PENDING, attributes, true, "DeploymentAborted", aborted(id));
      case HostView.DEPLOYING -> Sighting.of(id, Presence.PENDING, attributes);
      default ->
          host.leaving()
              ? Sighting.of(id, Presence.PENDING, attributes)
              : new Sighting(id, Presence.BROKEN, attributes, false, "MachineFailed", broken(host));
    };
  }

  private static String aborted(String id) {
    return "MAAS failed to deploy machine %s: its log in MAAS says why; the provider deploys it again"
        .formatted(id);
  }

  private static String broken(HostView host) {
    return "Machine %s is in state %s%s: look at its log in MAAS, and delete the Machine to have it replaced"
        .formatted(host.id(), host.state(), host.said().isEmpty() ? "" : " (" + host.said() + ")");
  }

  @Override
  protected Sighting judge(PartWatchRequest part, Sighting seen) {
    Map<String, String> attributes = new HashMap<>(seen.attributes());
    boolean givenBack =
        part.phase() == PartPhase.TERMINATING
            && HostView.free(attributes.getOrDefault("state", ""));
    if (part.mark().equals(attributes.remove(OWNER)) && !givenBack) {
      doubted.remove(part.id());
      return new Sighting(
          seen.id(), seen.presence(), attributes, seen.drifted(), seen.reason(), seen.message());
    }
    // If the machine is in use, the caller confirms the loss. A second confirmation here would make
    // the two restart each other.
    boolean doubtful = part.phase() != PartPhase.READY && part.phase() != PartPhase.TERMINATING;
    long now = clock.millis();
    if (doubtful && now - doubted.computeIfAbsent(part.id(), id -> now) < DOUBT.toMillis()) {
      return Sighting.of(part.id(), Presence.PENDING, part.attributes());
    }
    doubted.remove(part.id());
    return new Sighting(
        part.id(),
        Presence.GONE,
        Map.of(),
        false,
        null,
        "Machine %s was released, but not by this provider; its state is %s"
            .formatted(part.id(), attributes.getOrDefault("state", "unknown")));
  }
}
