package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.gateway.http.WebhookServer.patching;
import static io.clusterapi.gateway.http.WebhookServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.http.GatewayClient.Reply;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host's webhooks, policies and quotas. Each test has a namespace that its rules select. */
class HostAdmissionTest {
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
  private static final String ALL =
      "[{apiGroups: [cluster.x-k8s.io], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}]";
  private static final String ALLOW = "{allowed: true}";
  private static final AtomicInteger TESTS = new AtomicInteger();

  @TempDir static Path folder;
  private static HostServer host;
  private static WebhookServer webhooks;
  private static GatewayServer gateway;
  private static GatewayClient client;

  private final String namespace = "team-" + TESTS.incrementAndGet();
  private final String deployments =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/" + namespace + "/machinedeployments";
  private final String selector =
      "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: " + namespace + "}}";
  private final List<JsonNode> seen = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() throws IOException {
    TestCertificates authority = new TestCertificates(folder);
    host = new HostServer(folder);
    host.trusts(HostServer.trust(authority.ca(), authority.ca()));
    webhooks = new WebhookServer(folder.resolve("webhooks"));
    gateway =
        new GatewayServer(
            Files.createDirectories(folder.resolve("gateway")),
            List.of(Owner.MACHINE),
            Optional.empty(),
            Optional.of(host.settings()));
    gateway.awaitHost();
    client = new GatewayClient(gateway);
  }

  @AfterAll
  static void stop() {
    client.close();
    gateway.close();
    webhooks.close();
    host.close();
  }

  @BeforeEach
  void createNamespace() {
    host.send(
        "POST",
        "/api/v1/namespaces",
        yaml("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {tier: small}}}"
                .formatted(namespace))
            .toString());
    await().until(() -> !isReviewed());
  }

  private static String deployment(String name, int replicas) {
    return yaml("""
    {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: %s, labels: {app: a}},
     spec: {clusterName: demo, replicas: %d, template: {spec: {clusterName: demo, version: v1.35.0,
       bootstrap: {dataSecretName: data},
       infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: t}}}}}
    """
            .formatted(name, replicas))
        .toString();
  }

  private boolean isReviewed() {
    Kind kind = Kinds.find(Groups.CLUSTER, "MachineDeployment").orElseThrow();
    return gateway.writes.intercepts(
        ApiCall.of("POST", kind, ApiPaths.of(kind, namespace, ""), KnownNamespaces.SELF));
  }

  /**
   * Creates a configuration of webhooks for this test's namespace. Each text overrides defaults.
   */
  private void configure(String type, String... overrides) {
    ObjectNode configuration = Mapper.json().createObjectNode();
    for (int i = 0; i < overrides.length; i++) {
      configuration
          .withArray("/webhooks")
          .add(
              yaml("{name: hook-%d, admissionReviewVersions: [v1], sideEffects: None, rules: %s, %s}"
                      .formatted(i, ALL, selector))
                  .<ObjectNode>setAll(yaml("{" + overrides[i] + "}")));
    }
    host.put(ADMISSION + type + "webhookconfigurations/" + namespace, configuration);
    await().until(this::isReviewed);
  }

  private String calling(Function<JsonNode, String> webhook) {
    return "clientConfig: "
        + webhooks.serve(request -> {
          seen.add(request);
          return webhook.apply(request);
        });
  }

  private void bind(String policy, String binding) {
    host.put(
        ADMISSION + "validatingadmissionpolicies/" + namespace,
        yaml("spec: {matchConstraints: {resourceRules: %s}, %s}".formatted(ALL, policy)));
    host.put(
        ADMISSION + "validatingadmissionpolicybindings/" + namespace,
        yaml(
            "spec: {policyName: %s, matchResources: {%s}, %s}"
                .formatted(namespace, selector, binding)));
    await().until(this::isReviewed);
  }

  private Reply patch(String path, String type, String body) {
    return client.send(
        "PATCH", deployments + path, GatewayClient.ADMIN, body, "Content-Type", type);
  }

  private Reply delete(String path) {
    return client.send("DELETE", deployments + path, GatewayClient.ADMIN, null);
  }

  @Test
  void aDeletionOfAnotherUidIsReviewedOnce() {
    AtomicInteger reviews = new AtomicInteger();
    configure(
        "validating",
        calling(_ -> {
          reviews.incrementAndGet();
          return "{allowed: true}";
        }));
    client.post(deployments, deployment("a", 1));
    reviews.set(0);

    assertThat(delete("/a?preconditions.uid=other").code()).isEqualTo(409);
    assertThat(reviews).hasValue(1);
  }

  @Test
  void aWebhookSeesTheResultingObjectOfEveryKindOfWrite() {
    configure("validating", calling(_ -> "{allowed: true, warnings: [noted]}"));

    Reply created = client.post(deployments, deployment("a", 1));
    ObjectNode changed = (ObjectNode) created.body();
    changed.withObject("/spec").put("replicas", 2);
    client.send("PUT", deployments + "/a", GatewayClient.ADMIN, changed.toString());
    patch("/a", ApiCall.MERGE_PATCH, "{\"spec\": {\"replicas\": 3}}");
    patch("/a?fieldManager=m&force=true", ApiCall.APPLY, deployment("a", 4));
    Reply scaled = patch("/a/scale", ApiCall.MERGE_PATCH, "{\"spec\": {\"replicas\": 5}}");
    patch("/b?fieldManager=m", ApiCall.APPLY, deployment("b", 6));
    delete("/a");
    delete("");

    assertThat(created.code()).isEqualTo(201);
    assertThat(created.response().getHeader("Warning")).isEqualTo("299 - \"noted\"");
    assertThat(scaled.body().at("/spec/replicas").asInt()).isEqualTo(5);
    assertThat(seen)
        .extracting(request ->
            Stream.of(
                    "/operation",
                    "/kind/kind",
                    "/name",
                    "/oldObject/spec/replicas",
                    "/object/spec/replicas")
                .map(field -> request.at(field).asText("-"))
                .collect(Collectors.joining(" ")))
        .containsExactly(
            "CREATE MachineDeployment a - 1",
            "UPDATE MachineDeployment a 1 2",
            "UPDATE MachineDeployment a 2 3",
            "UPDATE MachineDeployment a 3 4",
            "UPDATE Scale a 4 5",
            "CREATE MachineDeployment b - 6",
            "DELETE MachineDeployment a 5 -",
            "DELETE MachineDeployment b 6 -");
    assertThat(seen.getFirst().at("/userInfo/username").asText()).isEqualTo("root");
    assertThat(seen.getFirst().at("/object/spec/selector")).as("the owner's defaults").isNotEmpty();
    assertThat(client.get(deployments).body().path("items")).isEmpty();
  }

  @Test
  void aDenialStoresNothing() {
    client.post(deployments, deployment("kept", 1));
    configure(
        "validating",
        "clientConfig: "
            + webhooks.serve(_ -> "{allowed: false, status: {code: 403, message: no way}}"));

    for (Reply reply :
        List.of(
            client.post(deployments, deployment("new", 1)),
            patch("/kept/scale", ApiCall.MERGE_PATCH, "{\"spec\": {\"replicas\": 5}}"),
            delete("/kept"),
            delete(""))) {
      assertThat(reply.message())
          .isEqualTo("admission webhook \"hook-0\" denied the request: no way");
      assertThat(reply.code()).isEqualTo(403);
    }
    assertThat(client.get(deployments).body().findValuesAsText("replicas")).containsExactly("1");
  }

  @Test
  void aMutationComesBeforeValidationAndHasNoFieldManager() {
    configure(
        "mutating",
        calling(_ ->
            patching(
                "[{op: add, path: /spec/clusterName, value: demo}, {op: add, path: /metadata/labels/added, value: x}]")));
    ObjectNode incomplete = yaml(deployment("a", 1));
    incomplete.withObject("/spec").remove("clusterName");

    Reply created = patch("/a?fieldManager=m", ApiCall.APPLY, incomplete.toString());

    assertThat(created.code()).as(created.message()).isEqualTo(201);
    assertThat(created.body().at("/metadata/labels/added").asText()).isEqualTo("x");
    JsonNode managed = created.body().at("/metadata/managedFields");
    assertThat(managed.findValuesAsText("operation")).containsExactly("Apply");
    assertThat(managed.toString()).contains("f:replicas").doesNotContain("f:added");
  }

  @Test
  void aWebhookThatAsksForItRunsAgainAfterALaterMutation() {
    configure(
        "mutating",
        "reinvocationPolicy: IfNeeded, "
            + calling(request ->
                patching(
                    "[{op: add, path: /metadata/labels/size, value: s%s}]"
                        .formatted(request.at("/object/spec/replicas")))),
        calling(_ -> patching("[{op: replace, path: /spec/replicas, value: 7}]")));

    assertThat(
            client
                .post(deployments, deployment("a", 1))
                .body()
                .at("/metadata/labels/size")
                .asText())
        .isEqualTo("s7");
    assertThat(seen).hasSize(3);
  }

  @Test
  void aWebhookForAnotherVersionGetsTheObjectInThatVersion() {
    String older = "rules: " + ALL.replace("apiVersions: ['*']", "apiVersions: [v1beta1]") + ", ";
    configure(
        "mutating",
        older + "matchPolicy: Exact, " + calling(_ -> "{allowed: false}"),
        older + calling(_ -> patching("[{op: add, path: /spec/minReadySeconds, value: 9}]")));

    Reply created = client.post(deployments, deployment("a", 1));

    assertThat(created.body().at("/spec/template/spec/minReadySeconds").asInt())
        .as(created.message())
        .isEqualTo(9);
    assertThat(seen.getFirst().at("/object/apiVersion").asText()).endsWith("v1beta1");
    assertThat(seen.getFirst().at("/requestKind/version").asText()).isEqualTo("v1beta2");
  }

  @Test
  void selectorsAndConditionsKeepAWebhookOut() {
    Function<JsonNode, String> deny = _ -> "{allowed: false}";
    configure(
        "validating",
        "objectSelector: {matchExpressions: [{key: app, operator: NotIn, values: [a]}]}, "
            + calling(deny),
        "matchConditions: [{name: broken, expression: object.missing}, {name: big, expression: object.spec.replicas > 5}], "
            + calling(deny));

    assertThat(client.post(deployments, deployment("small", 1)).code()).isEqualTo(201);
    assertThat(client.post(deployments, deployment("big", 6)).message())
        .contains("matchConditions of webhook \"hook-1\"", "object.missing");
    assertThat(seen).isEmpty();
  }

  @Test
  void theFailurePolicyDecidesWhenAWebhookFails() {
    configure(
        "validating",
        "failurePolicy: Ignore, "
            + calling(_ -> {
              throw new IllegalStateException();
            }),
        "timeoutSeconds: 1, matchConditions: [{name: slow, expression: request.name == 'slow'}], "
            + calling(_ -> null));

    assertThat(client.post(deployments, deployment("a", 1)).code()).isEqualTo(201);
    Reply failed = client.post(deployments, deployment("slow", 1));
    assertThat(failed.code()).isEqualTo(500);
    assertThat(failed.message()).contains("failed calling webhook \"hook-1\"");
  }

  @Test
  void aDryRunReachesOnlyWebhooksWithoutSideEffects() {
    configure(
        "mutating",
        calling(_ -> ALLOW),
        "sideEffects: Some, matchConditions: [{name: b, expression: request.name == 'b'}], "
            + calling(_ -> ALLOW));

    assertThat(client.post(deployments + "?dryRun=All", deployment("a", 1)).code()).isEqualTo(201);
    assertThat(client.post(deployments + "?dryRun=All", deployment("b", 1)).message())
        .contains("does not support dry run");
    assertThat(seen).allSatisfy(request -> assertThat(request.path("dryRun").asBoolean()).isTrue());
    assertThat(client.get(deployments).body().path("items")).isEmpty();
  }

  @Test
  void aWriteIsReviewedAgainIfItsObjectChangesMeanwhile() {
    client.post(deployments, deployment("a", 1));
    AtomicBoolean first = new AtomicBoolean(true);
    configure(
        "validating",
        calling(_ -> {
          if (first.getAndSet(false)) {
            patch("/a", ApiCall.MERGE_PATCH, "{\"spec\": {\"replicas\": 2}}");
          }
          return ALLOW;
        }));

    JsonNode stored = patch("/a", ApiCall.MERGE_PATCH, "{\"spec\": {\"paused\": true}}").body();

    assertThat(stored.at("/spec/replicas").asInt()).isEqualTo(2);
    assertThat(seen.getLast().at("/object/spec")).isEqualTo(stored.path("spec"));
  }

  @Test
  void aPolicyDeniesWithItsParamsAndVariables() {
    host.send(
        "POST",
        "/api/v1/namespaces/" + namespace + "/configmaps",
        yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: limits}, data: {small: '3'}}")
            .toString());
    bind(
        """
        paramKind: {apiVersion: v1, kind: ConfigMap},
        variables: [{name: limit, expression: 'int(params.data[namespaceObject.metadata.labels.tier])'}, {name: unused, expression: object.missing}],
        validations: [{expression: object.spec.replicas <= variables.limit, messageExpression: "'at most ' + string(variables.limit)"}]
        """,
        "validationActions: [Deny], paramRef: {name: limits, parameterNotFoundAction: Deny}");

    assertThat(client.post(deployments, deployment("small", 3)).code()).isEqualTo(201);
    Reply denied = client.post(deployments, deployment("big", 4));
    assertThat(denied.code()).isEqualTo(422);
    assertThat(denied.message())
        .contains(
            "ValidatingAdmissionPolicy '%s' with binding '%s' denied request: at most 3"
                .formatted(namespace, namespace));

    host.send("DELETE", "/api/v1/namespaces/" + namespace + "/configmaps/limits", null);
    assertThat(client.post(deployments, deployment("next", 1)).message())
        .contains("no params found");
  }

  @Test
  void anUnsupportedLibraryFollowsTheFailurePolicy() {
    String validations = "validations: [{expression: \"quantity('1Gi').isInteger()\"}]";
    bind(validations, "validationActions: [Warn]");

    Reply warned = client.post(deployments, deployment("a", 1));

    assertThat(warned.code()).isEqualTo(201);
    assertThat(warned.response().getHeader("Warning"))
        .contains("cannot compile the expression", "quantity");
    bind("failurePolicy: Ignore, " + validations, "validationActions: [Warn]");
    await()
        .until(() ->
            client
                    .post(deployments + "?dryRun=All", deployment("b", 1))
                    .response()
                    .getHeader("Warning")
                == null);
  }

  @Test
  void aQuotaCountsEachCreationAndThenRefuses() {
    String quota = "/api/v1/namespaces/" + namespace + "/resourcequotas/few";
    String count = "count/machinedeployments.cluster.x-k8s.io";
    host.put(
        quota,
        yaml(
            "{metadata: {namespace: %s}, spec: {hard: {%s: '2'}}, status: {hard: {%s: '2'}, used: {%s: '0'}}}"
                .formatted(namespace, count, count, count)));
    await().until(this::isReviewed);
    client.post(deployments + "?dryRun=All", deployment("dry", 1));

    List<Reply> replies =
        Stream.of("a", "b", "c", "d")
            .parallel()
            .map(name -> client.post(deployments, deployment(name, 1)))
            .toList();

    assertThat(replies).extracting(Reply::code).containsExactlyInAnyOrder(201, 201, 403, 403);
    assertThat(client.post(deployments, deployment("e", 1)).message())
        .contains("exceeded quota: few, requested: " + count + "=1");
    assertThat(host.get(quota).at("/status/used").path(count).asText()).isEqualTo("2");
  }
}
