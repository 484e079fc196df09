package io.clusterapi.simulator.docker;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.View;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A simulated container engine for the contract suite of provider-docker, at {@code
 * tcp://HOST:PORT/docker}. It has the calls of the Docker Engine API that this provider makes,
 * except for events. Its containers run nothing, so it serves no cluster.
 */
public final class EngineApi implements CloudApi {
  /** The path before each call. */
  public static final String ROOT = "/docker";

  /**
   * @param name as faults call it, after {@code docker:}
   * @param act answers JSON, plain text, or null for no content
   */
  private record Route(String name, Pattern call, Function<Call, JsonNode> act) {
    Route(String name, String call, Function<Call, JsonNode> act) {
      this(name, Pattern.compile(call.replace("ID", "([^/]+)")), act);
    }
  }

  private static final List<Route> ROUTES =
      List.of(
          new Route("ReadInfo", "GET /info", _ -> info()),
          new Route("ListNetworks", "GET /networks", call -> list(call, Networks.TYPE)),
          new Route(
              "ReadNetwork",
              "GET /networks/ID",
              call -> call.require(Networks.TYPE, call.id()).shown()),
          new Route("CreateNetwork", "POST /networks/create", Networks::create),
          new Route("RemoveNetwork", "DELETE /networks/ID", Networks::remove),
          new Route(
              "ListVolumes", "GET /volumes", call -> object("Volumes", list(call, Volumes.TYPE))),
          new Route("CreateVolume", "POST /volumes/create", Volumes::create),
          new Route("RemoveVolume", "DELETE /volumes/ID", Volumes::remove),
          new Route("ListContainers", "GET /containers/json", Containers::list),
          new Route("ReadContainer", "GET /containers/ID/json", Containers::inspect),
          new Route("CreateContainer", "POST /containers/create", Containers::create),
          new Route("StartContainer", "POST /containers/ID/start", Containers::start),
          new Route("SignalContainer", "POST /containers/ID/kill", Containers::signal),
          new Route("RemoveContainer", "DELETE /containers/ID", Containers::remove),
          new Route("WriteFiles", "PUT /containers/ID/archive", ContainerFiles::write),
          new Route("ReadFile", "(?:GET|HEAD) /containers/ID/archive", ContainerFiles::read),
          new Route("ReadImage", "GET /images/(.+)/json", call -> Images.require(call, call.id())),
          new Route("PullImage", "POST /images/create", Images::pull));

  private final World world;
  private final Faults faults;
  private final Scheduler scheduler;

  public EngineApi(World world, Faults faults, Scheduler scheduler) {
    this.world = world;
    this.faults = faults;
    this.scheduler = scheduler;
  }

  @Override
  public boolean serves(CloudRequest request) {
    return request.path().startsWith(ROOT + "/");
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    String line = request.method() + " " + request.path().substring(ROOT.length());
    for (Route route : ROUTES) {
      Matcher matcher = route.call().matcher(line);
      if (matcher.matches()) {
        String id = matcher.groupCount() == 0 ? "" : matcher.group(1);
        Faults.Verdict verdict = faults.decide("docker:" + route.name());
        CompletableFuture<Void> due = new CompletableFuture<>();
        scheduler.after(verdict.delay(), () -> due.complete(null));
        return due.thenApply(_ ->
            verdict
                .refusal()
                .map(EngineApi::refuse)
                .orElseGet(() -> carryOut(route, request, id, verdict).arriving(verdict)));
      }
    }
    return CompletableFuture.completedFuture(error(404, "page not found"));
  }

  private CloudResponse carryOut(
      Route route, CloudRequest request, String id, Faults.Verdict verdict) {
    Function<View, JsonNode> act =
        view -> route.act().apply(new Call(id, request.query(), request.body(), view, faults));
    try {
      JsonNode answer =
          List.of("GET", "HEAD").contains(request.method())
              ? world.readAsOf(verdict.moment(world.clock().instant()), act)
              : world.write(act::apply);
      return answer == null
          ? response(204, "")
          : response(200, answer.isTextual() ? answer.asText() : answer.toString());
    } catch (EngineError e) {
      return error(e.status(), e.getMessage());
    }
  }

  private static JsonNode info() {
    return object(
        "NCPU",
        4,
        "MemTotal",
        8L << 30,
        "OSType",
        "linux",
        "OperatingSystem",
        "Debian GNU/Linux 12 (bookworm)",
        "SecurityOptions",
        array("name=seccomp,profile=builtin", "name=cgroupns"));
  }

  private static JsonNode list(Call call, String type) {
    return arrayOf(call.filtered(type).stream().map(Resource::shown).toList());
  }

  private static CloudResponse refuse(Fault fault) {
    return switch (fault.kind()) {
      case THROTTLE -> error(429, "Too Many Requests");
      case ERROR ->
          error(
              Objects.requireNonNullElse(fault.status(), 500),
              Objects.requireNonNullElse(fault.code(), "An injected fault refused this call."));
      default -> CloudResponse.cut();
    };
  }

  private static CloudResponse error(int status, String message) {
    return response(status, status == 304 ? "" : object("message", message).toString());
  }

  private static CloudResponse response(int status, String body) {
    return new CloudResponse(status, "application/json", body, Map.of());
  }
}
