package io.clusterapi.simulator.aws;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.account.SecurityTokens;
import io.clusterapi.simulator.aws.balancer.ClassicLoadBalancers;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Caller;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.eks.EksProtocol;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LateReads;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.Strictness;
import io.clusterapi.simulator.cloud.View;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Answers AWS API calls on the wire, with the faults that are in force. */
public final class AwsApi implements CloudApi {
  /** Access keys that begin so do not exist. All others do. */
  private static final String UNKNOWN_KEYS = "AKIAUNKNOWN";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The services whose reads lag behind writes in a strict cloud. */
  private static final Set<String> LAGGING =
      Set.of(
          "ec2", "elasticloadbalancing", ClassicLoadBalancers.SERVICE, "autoscaling", "iam", "eks");

  private final World world;
  private final Faults faults;
  private final Scheduler scheduler;
  private final Function<String, Actions> services;
  private final ShortPages pages = new ShortPages();

  AwsApi(World world, Faults faults, Scheduler scheduler, Function<String, Actions> services) {
    this.world = world;
    this.faults = faults;
    this.scheduler = scheduler;
    this.services = services;
  }

  @Override
  public boolean serves(CloudRequest request) {
    return (request.method().equals("POST") && request.path().equals("/"))
        || S3Protocol.isMeant(request)
        || EksProtocol.isMeant(request);
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    Caller signed;
    try {
      signed = Caller.of(request.header("Authorization"));
    } catch (AwsError e) {
      return CompletableFuture.completedFuture(Wire.EC2.error(e));
    }
    Wire wire = Wire.of(signed.service());
    if (signed.accessKey().startsWith(UNKNOWN_KEYS)) {
      faults.countRefusedLogin();
      return CompletableFuture.completedFuture(wire.error(unknownKey(wire)));
    }
    Instant now = world.clock().instant();
    Caller caller;
    try {
      caller = world.read(view -> SecurityTokens.resolve(view, signed, now));
    } catch (AwsError e) {
      return CompletableFuture.completedFuture(wire.error(e));
    }
    try {
      if (wire == Wire.S3) {
        ObjectNode input = S3Protocol.read(request);
        return answer(caller, input.get("Action").asText(), new Parameters(Map.of()), input, wire);
      }
      if (wire == Wire.EKS) {
        ObjectNode input = json(request.body().isEmpty() ? "{}" : request.body());
        return answer(
            caller, EksProtocol.route(request, input), new Parameters(Map.of()), input, wire);
      }
      if (wire == Wire.JSON) {
        String action = request.header("X-Amz-Target").replaceFirst(".*\\.", "");
        return answer(caller, action, new Parameters(Map.of()), json(request.body()), wire);
      }
      Parameters parameters = Parameters.parse(request.body());
      String action = parameters.require("Action");
      return ClassicLoadBalancers.isMeant(caller, parameters)
          ? answer(caller.at(ClassicLoadBalancers.SERVICE), action, parameters, null, Wire.CLASSIC)
          : answer(caller, action, parameters, null, wire);
    } catch (AwsError e) {
      return CompletableFuture.completedFuture(wire.error(e));
    }
  }

  private CompletionStage<CloudResponse> answer(
      Caller caller, String action, Parameters parameters, ObjectNode body, Wire wire) {
    Optional<ObjectNode> rest = pages.findRest(wire, parameters, body);
    if (rest.isPresent()) {
      return CompletableFuture.completedFuture(wire.answer(action, rest.get()));
    }
    Faults.Verdict verdict = faults.decide(caller.service() + ":" + action);
    if (verdict.delay().isZero()) {
      return CompletableFuture.completedFuture(
          answer(caller, action, parameters, body, wire, verdict));
    }
    CompletableFuture<CloudResponse> later = new CompletableFuture<>();
    scheduler.after(
        verdict.delay(),
        () -> later.complete(answer(caller, action, parameters, body, wire, verdict)));
    return later;
  }

  private static AwsError unknownKey(Wire wire) {
    String invalid = "The security token included in the request is invalid.";
    return switch (wire) {
      case EC2 ->
          new AwsError(
              401, "AuthFailure", "AWS was not able to validate the provided access credentials");
      case S3 ->
          new AwsError(
              403,
              "InvalidAccessKeyId",
              "The AWS Access Key Id you provided does not exist in our records.");
      case JSON -> new AwsError(400, "UnrecognizedClientException", invalid);
      case EKS -> new AwsError(403, "UnrecognizedClientException", invalid);
      default -> new AwsError(403, "InvalidClientTokenId", invalid);
    };
  }

  private static ObjectNode json(String body) {
    try {
      JsonNode parsed = JSON.readTree(body);
      if (parsed instanceof ObjectNode object) {
        return object;
      }
    } catch (JsonProcessingException _) {
      // answered below
    }
    throw new AwsError("SerializationException", "The request body is not a JSON object");
  }

  private CloudResponse answer(
      Caller caller,
      String action,
      Parameters parameters,
      ObjectNode json,
      Wire wire,
      Faults.Verdict verdict) {
    if (verdict.refusal().isPresent()) {
      return refuse(wire, verdict.refusal().get());
    }
    CloudResponse response;
    try {
      if (!Inventory.isRegion(caller.region())) {
        throw new AwsError(
            403,
            "AuthFailure",
            "The region " + caller.region() + " is not part of the simulated cloud");
      }
      if (!isAdmitted(caller, action)) {
        return wire.throttled().arriving(verdict);
      }
      IamActions.check(faults.strictness(), caller, action, parameters, json);
      ObjectNode answer = act(caller, action, parameters, json, verdict);
      response =
          wire.answer(
              action, faults.strictness().cutsPages() ? pages.cut(wire, action, answer) : answer);
    } catch (AwsError e) {
      response = wire.error(e);
    }
    return response.arriving(verdict);
  }

  private boolean isAdmitted(Caller caller, String action) {
    boolean readOnly =
        services.apply(caller.service()).require(action, caller.service()).readOnly();
    return faults
        .strictness()
        .requestLimits()
        .map(buckets -> RequestLimits.admit(buckets, caller, action, readOnly))
        .orElse(true);
  }

  /** Reads from the moment that a fault names, or else with the lag of a strict cloud. */
  private <T> T read(Caller caller, String action, Instant moment, Function<View, T> read) {
    Optional<LateReads> lag = faults.strictness().lateReads();
    return moment == null && lag.isPresent() && LAGGING.contains(caller.service())
        ? lag.get().read(world, caller.service() + ":" + action, read)
        : world.readAsOf(moment, read);
  }

  private ObjectNode act(
      Caller caller, String name, Parameters parameters, ObjectNode json, Faults.Verdict verdict) {
    Actions.Action action = services.apply(caller.service()).require(name, caller.service());
    Instant now = world.clock().instant();
    Instant moment = verdict.moment(now);
    Runnable checkModel = modelCheck(caller, name, parameters, json);
    if (action.readOnly()) {
      ObjectNode answer =
          read(
              caller,
              name,
              moment,
              view ->
                  action
                      .act()
                      .apply(new Call(caller, name, parameters, json, view, view::find, now)));
      checkModel.run();
      return answer;
    }
    faults.strictness().lateReads().ifPresent(reads -> reads.mark(world));
    Call.Elsewhere elsewhere = key -> read(caller, name, moment, view -> view.find(key));
    return world.write(transaction -> {
      ObjectNode answer =
          action.act().apply(new Call(caller, name, parameters, json, transaction, elsewhere, now));
      checkModel.run();
      if (parameters.flag("DryRun", false)) {
        throw new AwsError(
            412, "DryRunOperation", "Request would have succeeded, but DryRun flag is set.");
      }
      return answer;
    });
  }

  /** Runs after the action, whose own refusals have AWS's exact codes. */
  private Runnable modelCheck(Caller caller, String action, Parameters parameters, JsonNode json) {
    Strictness strictness = faults.strictness();
    List<String> violations =
        strictness.checksModels()
            ? ServiceModel.violations(caller.service(), action, parameters, json)
            : List.of();
    return () -> {
      if (!violations.isEmpty()) {
        String problem = action + ": " + String.join("; ", violations);
        strictness.malformed(problem);
        throw new AwsError(json == null ? "ValidationError" : "ValidationException", problem);
      }
    };
  }

  private static CloudResponse refuse(Wire wire, Fault fault) {
    return switch (fault.kind()) {
      case THROTTLE -> wire.throttled();
      case ERROR -> {
        int status = Optional.ofNullable(fault.status()).orElse(503);
        String usual = status == 503 ? "ServiceUnavailable" : "InternalError";
        String code = Optional.ofNullable(fault.code()).orElse(usual);
        yield wire.error(new AwsError(status, code, "An injected fault refused this call."));
      }
      default -> CloudResponse.cut();
    };
  }
}
