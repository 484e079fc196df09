package io.clusterapi.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.http.ApiCall;
import io.clusterapi.gateway.http.ApiPaths;
import io.clusterapi.gateway.http.WriteReview.Change;
import io.clusterapi.gateway.http.WriteReview.Operation;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Walks the schemas of all kinds for fields that may name a Secret or ConfigMap. */
class ReferenceRightsTest {
  private static final Pattern SUSPECT =
      Pattern.compile("(?i).*(secret|configmap|identityRef|^resources$).*");

  /** Suspect fields that name no Secret or ConfigMap of the management plane. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              // Objects of the workload cluster.
              ".*/extraEnvs/0/valueFrom/.*",
              // Settings for AWS Secrets Manager.
              "AWSMachine(Template)? .*/cloudInit/.*",
              // Identities, whose allowedNamespaces the provider checks.
              "(AWS|Azure)\\w+ .*/(identityRef|sourceIdentityRef)",
              // A record of the past, and the limits of a virtual machine.
              "ClusterResourceSetBinding .*",
              "VSphere(Machine|MachineTemplate|VM) .*/resources"));

  private static final User READER = new User("reader", "", List.of());
  private static final User WRITER = new User("writer", "", List.of());

  @TempDir static Path folder;
  private static ReferenceRights rights;

  @BeforeAll
  static void grant() throws IOException {
    Path roles =
        Files.writeString(
            folder.resolve("roles.yaml"),
            """
            grants:
            - {users: [reader], namespaces: [team, identities], role: edit, secrets: read}
            - {users: [writer], namespaces: ['*'], role: edit}
            """);
    Map<Owner, String> identities =
        Owner.values().stream().collect(Collectors.toMap(owner -> owner, owner -> "identities"));
    rights =
        new ReferenceRights(
            new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty()),
            new NamedSources(identities));
  }

  @TestFactory
  List<DynamicTest> everyReferenceNeedsTheRightToRead() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Kind kind : Kinds.all().stream().filter(any -> !any.group().isEmpty()).toList()) {
      Map<String, JsonNode> fields = new TreeMap<>();
      collect(specSchema(kind), "/spec", fields);
      fields.keySet().removeIf(field -> HARMLESS.matcher(kind.kind() + " " + field).matches());
      fields.forEach(
          (field, schema) ->
              tests.add(
                  DynamicTest.dynamicTest(
                      kind.kind() + " " + field,
                      () -> {
                        ObjectNode object = naming(kind, field, schema);
                        assertThat(refusal(WRITER, kind, object, null))
                            .contains("/private, but User \"writer\" cannot get", "secrets: read");
                        assertThat(refusal(READER, kind, object, null)).isEmpty();
                      })));
    }
    assertThat(tests).hasSizeGreaterThan(15);
    return tests;
  }

  @Test
  void theRightMustCoverTheNamespaceOfTheSecret() {
    Kind kind = Kinds.find(Groups.INFRASTRUCTURE, "AzureClusterIdentity").orElseThrow();
    ObjectNode identity = empty(kind);
    identity.withObject("/spec/clientSecret").put("name", "private").put("namespace", "other");

    assertThat(refusal(READER, kind, identity, null)).contains("spec names Secret other/private");
  }

  @Test
  void scalingAndLabellingNeedNoRightButOtherChangesDo() {
    Kind kind = Kinds.find(Groups.CLUSTER, "MachineDeployment").orElseThrow();
    ObjectNode old = empty(kind);
    old.withObject("/spec/template/spec/bootstrap").put("dataSecretName", "private");
    ObjectNode changed = old.deepCopy();
    changed.withObject("/spec").put("replicas", 3);
    changed.withObject("/metadata/labels").put("a", "b");

    assertThat(refusal(WRITER, kind, changed, old)).isEmpty();
    changed.withObject("/spec/template/spec/infrastructureRef").put("name", "mine");
    assertThat(refusal(WRITER, kind, changed, old)).contains("Secret team/private");
  }

  private static JsonNode specSchema(Kind kind) throws IOException {
    try (InputStream in =
        Kind.class.getResourceAsStream("/crds/" + kind.resourceName() + ".yaml")) {
      return new ObjectMapper(new YAMLFactory())
          .readTree(in)
          .at("/spec/versions")
          .valueStream()
          .filter(version -> version.path("storage").asBoolean())
          .findFirst()
          .orElseThrow()
          .at("/schema/openAPIV3Schema/properties/spec");
    }
  }

  private static void collect(JsonNode schema, String pointer, Map<String, JsonNode> fields) {
    if (schema.has("items")) {
      collect(schema.path("items"), pointer + "/0", fields);
    }
    for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
      if (SUSPECT.matcher(field.getKey()).matches()) {
        fields.put(pointer + "/" + field.getKey(), field.getValue());
      } else {
        collect(field.getValue(), pointer + "/" + field.getKey(), fields);
      }
    }
  }

  private static ObjectNode empty(Kind kind) {
    ObjectNode object =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", kind.apiVersion())
            .put("kind", kind.kind());
    object.putObject("metadata").put("name", "x").put("namespace", kind.namespaced() ? "team" : "");
    return object;
  }

  /** An object whose field names the Secret "private". */
  private static ObjectNode naming(Kind kind, String pointer, JsonNode schema) {
    ObjectNode object = empty(kind);
    int slash = pointer.lastIndexOf('/');
    switch (schema.path("type").asText()) {
      case "string" ->
          object
              .withObject(pointer.substring(0, slash))
              .put(pointer.substring(slash + 1), "private");
      case "array" ->
          object.withObject(pointer + "/0").put("kind", "Secret").put("name", "private");
      default -> object.withObject(pointer).put("kind", "Secret").put("name", "private");
    }
    return object;
  }

  /** The message of the refusal; empty if the write is allowed. */
  private static String refusal(User user, Kind kind, ObjectNode object, ObjectNode old) {
    ApiCall call =
        ApiCall.of(
            old == null ? "POST" : "PUT",
            kind,
            ApiPaths.of(kind, object.at("/metadata/namespace").asText(), ""),
            user);
    Change change =
        new Change(call, old == null ? Operation.CREATE : Operation.UPDATE, object, old, List.of());
    Future<Void> verdict =
        rights
            .find(call)
            .compose(
                review ->
                    review.map(found -> found.validate(change)).orElseGet(Future::succeededFuture));
    assertThat(verdict.isComplete()).isTrue();
    return verdict.failed() ? verdict.cause().getMessage() : "";
  }
}
