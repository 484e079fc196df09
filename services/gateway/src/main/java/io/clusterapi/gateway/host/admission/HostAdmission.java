package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.HostAuthorizer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.client.HostApi.Resource;
import io.clusterapi.gateway.host.namespace.HostNamespaces;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The host's admission, which its API server leaves to an aggregated server. The order is that of
 * Kubernetes: mutating webhooks, policies, validating webhooks, quotas. A write that no rule
 * matches costs no request.
 */
public final class HostAdmission implements WriteReview {
  private static final String GROUP = "admissionregistration.k8s.io";

  private final AdmissionObjects mutating = watchAll("mutatingwebhookconfigurations");
  private final AdmissionObjects validating = watchAll("validatingwebhookconfigurations");
  private final AdmissionObjects policyObjects = watchAll("validatingadmissionpolicies");
  private final AdmissionObjects bindings = watchAll("validatingadmissionpolicybindings");
  private final AdmissionObjects quotaObjects =
      new AdmissionObjects(Resource.all("", "resourcequotas"), Quotas::countsObjects);
  private final List<AdmissionObjects> all =
      List.of(mutating, validating, policyObjects, bindings, quotaObjects);

  private final HostApi api;
  private final HostNamespaces namespaces;
  private final Webhooks webhooks;
  private final Policies policies;
  private final Quotas quotas;

  public HostAdmission(
      Vertx vertx, HostApi api, HostNamespaces namespaces, HostAuthorizer authorizer) {
    CelEvaluator cel = new CelEvaluator(vertx, authorizer);
    this.api = api;
    this.namespaces = namespaces;
    this.webhooks = new Webhooks(new WebhookClient(vertx), cel);
    this.policies = new Policies(new PolicyParams(api), cel, namespaces);
    this.quotas = new Quotas(api);
  }

  private static AdmissionObjects watchAll(String plural) {
    return new AdmissionObjects(Resource.all(GROUP, plural), _ -> true);
  }

  public void start() {
    all.forEach(objects -> objects.start(api));
  }

  /** Whether the host has answered all first lists. */
  public boolean isReady() {
    return all.stream().allMatch(AdmissionObjects::isAnswered);
  }

  private Optional<String> findProblem() {
    return all.stream().flatMap(objects -> objects.problem().stream()).findFirst();
  }

  @Override
  public boolean appliesTo(ApiCall write) {
    if (write.kind().ofKubernetes()) {
      return false;
    }
    return findProblem().isPresent()
        || (write.mayCreate() && !Quotas.limiting(quotaObjects, write).isEmpty())
        || possibleOperations(write).stream().anyMatch(operation -> mayMatch(write, operation));
  }

  private static List<Operation> possibleOperations(ApiCall write) {
    return switch (write.method()) {
      case "POST" -> List.of(Operation.CREATE);
      case "DELETE" -> List.of(Operation.DELETE);
      default ->
          write.mayCreate()
              ? List.of(Operation.CREATE, Operation.UPDATE)
              : List.of(Operation.UPDATE);
    };
  }

  private boolean mayMatch(ApiCall write, Operation operation) {
    Matching.Target target =
        new Matching.Target(
            write.kind(),
            write.path(),
            operation,
            Optional.of(write.path().name()).filter(name -> !name.isEmpty()),
            namespaces.labels(write.namespace()).map(JsonNode.class::cast),
            Optional.empty());
    return Stream.concat(Webhooks.of(mutating), Webhooks.of(validating))
            .anyMatch(webhook -> Matching.matchWebhook(webhook, target).isPresent())
        || Policies.match(policyObjects, bindings, target).findAny().isPresent();
  }

  @Override
  public Future<Change> mutate(Change change) {
    Optional<String> problem = findProblem();
    if (problem.isPresent()) {
      String message = "cannot apply the host cluster's admission control: " + problem.get();
      return Future.failedFuture(
          isReady()
              ? ApiFailure.of(503, "ServiceUnavailable", message)
              : ApiFailure.unavailable(1, message));
    }
    return toRequest(change)
        .compose(request -> webhooks.mutate(Webhooks.of(mutating).toList(), request))
        .map(AdmissionRequest::change);
  }

  @Override
  public Future<Void> validate(Change change) {
    List<String> limiting =
        change.operation() == Operation.CREATE
            ? Quotas.limiting(quotaObjects, change.call())
            : List.of();
    return toRequest(change)
        .compose(request ->
            policies
                .validate(
                    Policies.match(policyObjects, bindings, request.target()).toList(), request)
                .compose(_ -> webhooks.validate(Webhooks.of(validating).toList(), request)))
        .compose(_ -> quotas.charge(limiting, change));
  }

  private Future<AdmissionRequest> toRequest(Change change) {
    String namespace = change.call().namespace();
    Optional<ObjectNode> known =
        namespace.isEmpty()
            ? Optional.of(Mapper.json().createObjectNode())
            : namespaces.labels(namespace);
    if (known.isPresent()) {
      return Future.succeededFuture(new AdmissionRequest(change, known.get()));
    }
    // The objects of a namespace that the host has lost can still be changed and deleted.
    return namespaces
        .read(namespace)
        .map(object -> object.at("/metadata/labels"))
        .recover(failure ->
            failure instanceof ApiFailure status && status.code() == 404
                ? Future.succeededFuture(MissingNode.getInstance())
                : Future.failedFuture(failure))
        .map(labels -> new AdmissionRequest(change, labels));
  }
}
