package io.clusterapi.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.gateway.api.WriteReview.Operation;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.UsedSecrets;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Walks every field of every kind for references, and compares them with checks and manual. */
class ReferenceRightsTest {
  private static final Pattern SUSPECT =
      Pattern.compile(
          "(?i:.*(secret|configmap|identit|namespace|credential).*)|resources|.*(Refs?|Reference)");

  /** References that need no right to read a Secret. The manual says who may use each. */
  private static final Pattern OTHER_REFERENCES =
      Pattern.compile(
          String.join(
              "|",
              // Identities, whose allowedNamespaces the provider checks.
              "(AWS|Azure)\\w+ .*/(identityRef|sourceIdentityRef)",
              // A class, whose annotation cluster-svc checks.
              "Cluster .*/classRef",
              // Address pools, which PoolRights checks.
              "IPAddress(Claim)? /spec/poolRef",
              // Objects of the same namespace: these fields cannot name another.
              ".*/(configRef|controlPlaneRef|infrastructureRef|templateRef)"));

  /** Suspect fields that give access to no object of the management plane. */
  private static final Pattern NO_REFERENCES =
      Pattern.compile(
          String.join(
              "|",
              // Objects of the workload cluster.
              ".*/extraEnvs/0/valueFrom/.*",
              ".*/status/nodeRefs?",
              "Helm(Chart|Release)Proxy /spec/namespace",
              "WorkloadCheck /spec/rules/0/namespace",
              "AWSManagedControlPlane(Template)? .*/(env/0/valueFrom/.*|accessScope/namespaces|encryptionConfig/resources|oidcIdentityProviderConfig|podIdentityAssociations)",
              "AWSFargateProfile /spec/selectors/0/namespace",
              "MachineDrainRule .*/namespaceSelector",
              // Only a user with rights in all namespaces writes this kind.
              "ExtensionConfig /spec/(namespaceSelector|clientConfig/service/namespace)",
              // Settings and objects of the cloud, which the cluster's identity must be allowed.
              "AWSMachine(Template)? .*/cloudInit/.*",
              "Azure\\w+ .*/(identity|systemAssignedIdentityRole|userAssignedIdentities)",
              "AzureASO\\w+ /status/resources",
              "AzureManaged\\w+ .*/(aksAssignedIdentityType|kubeletUserAssignedIdentity|workloadIdentity)",
              "VSphere(Machine|MachineTemplate|VM) .*/(resources|taskRef|vmRef)",
              // An identity's own list of its users.
              "\\w+Identity /spec/allowedNamespaces",
              // The link between a claim and its address, which are in one namespace.
              "IPAddress /spec/claimRef|IPAddressClaim /status/addressRef",
              // A Cluster takes a permit only from a policy that governs it.
              "RolloutPolicy /status/(permits|problems)/0/namespace",
              // No service reads the named object.
              "AzureClusterIdentity /spec/userAssignedIdentityCredentials.*",
              "DevCluster(Template)? .*/customHAProxyConfigTemplateRef",
              "VSphereVM /spec/bootstrapRef",
              "HelmReleaseProxy /spec/clusterRef|HelmChartProxy /status/.*",
              "ClusterResourceSetBinding .*"));

  private static final String ADVICE =
      """
      this field may be a reference. If it names a Secret or ConfigMap that a service reads, \
      enter it in UsedSecrets (core kinds) or in usedSecrets() of the provider's descriptor, \
      and in the table "References" of docs/reference/authentication.md. Otherwise enter it with the reason in \
      OTHER_REFERENCES or NO_REFERENCES of this test\
      """;

  private static final String CREDENTIAL_FROM = "serviceoperator.azure.com/credential-from";
  private static final User READER = new User("reader", "", List.of());
  private static final User WRITER = new User("writer", "", List.of());

  @TempDir static Path folder;
  private static ReferenceRights rights;
  private static PoolRights pools;
  private static List<Field> references;

  @BeforeAll
  static void findReferences() throws IOException {
    references = new ArrayList<>();
    for (Kind kind : Kinds.all().stream().filter(any -> !any.ofKubernetes()).toList()) {
      Map<String, JsonNode> fields = new TreeMap<>();
      collect(readSchema(kind), "", fields);
      fields.forEach((pointer, schema) -> references.add(new Field(kind, pointer, schema)));
    }
    references.removeIf(field ->
        field.isIn(NO_REFERENCES) || field.schema().path("type").asText().equals("boolean"));
  }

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
        Owner.values().stream().collect(Collectors.toMap(owner -> owner, _ -> "identities"));
    Authorization authorization =
        new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty());
    rights = new ReferenceRights(authorization, new NamedSources(identities));
    pools = new PoolRights(authorization);
  }

  private record Field(Kind kind, String pointer, JsonNode schema) {
    boolean isIn(Pattern list) {
      return list.matcher(toString()).matches();
    }

    @Override
    public String toString() {
      return kind.kind() + " " + pointer;
    }
  }

  @TestFactory
  Stream<DynamicTest> everySecretNeedsTheRightToRead() {
    List<Field> fields =
        references.stream().filter(field -> !field.isIn(OTHER_REFERENCES)).toList();
    assertThat(fields).hasSizeGreaterThan(15);
    return DynamicTest.stream(
        fields.stream(),
        Field::toString,
        field -> {
          ObjectNode object = naming(field.kind(), field.pointer(), field.schema());
          assertThat(refusal(WRITER, field.kind(), object, null))
              .as("%s: %s", field, ADVICE)
              .contains("/private, but User \"writer\" cannot get", "secrets: read");
          assertThat(refusal(READER, field.kind(), object, null)).isEmpty();
        });
  }

  @Test
  void theManualHasEveryReference() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/authentication.md"));
    List<String> rows =
        page.substring(page.indexOf("## References"))
            .lines()
            .dropWhile(line -> !line.startsWith("|"))
            .takeWhile(line -> line.startsWith("|"))
            .toList();

    assertThat(
            references.stream().filter(field -> rows.stream().noneMatch(row -> names(row, field))))
        .as(
            "fields whose kind and name are in no row of \"References\" in docs/reference/authentication.md")
        .isEmpty();
  }

  /** A row names a kind for its template too, and a field "secret" by its parent. */
  private static boolean names(String row, Field field) {
    String[] cells = row.split("\\|", -1);
    String kind = field.kind().kind().replaceFirst("Template$", "");
    String path = field.pointer().replaceFirst("/secret$", "");
    return List.of(cells[1].split("\\W+", -1)).contains(kind)
        && List.of(cells[2].split("\\W+", -1)).contains(path.substring(path.lastIndexOf('/') + 1));
  }

  /** machine-svc takes the Secret that a Machine names, even if the Machine has a configRef. */
  @ParameterizedTest
  @CsvSource({
    "Machine, /spec/bootstrap",
    "MachineSet, /spec/template/spec/bootstrap",
    "MachineDeployment, /spec/template/spec/bootstrap"
  })
  void aConfigRefDoesNotHideTheNameOfASecret(String name, String pointer) {
    Kind kind = Kinds.find(Groups.CLUSTER, name).orElseThrow();
    ObjectNode object = empty(kind);
    object.withObject(pointer).put("dataSecretName", "private").putObject("configRef");

    assertThat(refusal(WRITER, kind, object, null)).contains("Secret team/private");
  }

  @Test
  void theNameThatAServiceRecordedNeedsNoRightUntilItChanges() {
    Kind kind = Kinds.find(Groups.INFRASTRUCTURE, "AWSMachine").orElseThrow();
    ObjectNode old = empty(kind);
    old.withObject("/metadata/annotations").put(UsedSecrets.BOOTSTRAP_DATA, "generated");
    ObjectNode changed = old.deepCopy();
    changed.withObject("/spec/additionalTags").put("a", "b");
    assertThat(refusal(WRITER, kind, changed, old)).isEmpty();

    changed.withObject("/metadata/annotations").put(UsedSecrets.BOOTSTRAP_DATA, "private");
    assertThat(refusal(WRITER, kind, changed, old))
        .contains(UsedSecrets.BOOTSTRAP_DATA + " refers to Secret team/private");
  }

  @ParameterizedTest
  @CsvSource({
    "IPAddressClaim, /spec/poolRef",
    "IPAddress, /spec/poolRef",
    "VSphereMachine, /spec/network/devices/0/addressesFromPools/0",
    "VSphereMachineTemplate, /spec/template/spec/network/devices/0/addressesFromPools/0"
  })
  void aPoolNeedsTheRightToReadIt(String name, String pointer) {
    Kind kind = Kinds.findByArgument(name).orElseThrow();
    ObjectNode object = empty(kind);
    ObjectNode pool = object.withObject(pointer).put("apiGroup", Groups.IPAM).put("name", "nodes");
    pool.put("kind", "InClusterIPPool");
    assertThat(refusal(pools, READER, kind, object, null)).isEmpty();

    pool.put("kind", "GlobalInClusterIPPool");
    assertThat(refusal(pools, READER, kind, object, null))
        .contains("address pool nodes", "cannot get");
    assertThat(refusal(pools, READER, kind, object, object)).as("an unchanged reference").isEmpty();
    assertThat(refusal(pools, WRITER, kind, object, null)).isEmpty();
  }

  @Test
  void theRightMustCoverTheNamespaceOfTheSecret() {
    Kind kind = Kinds.find(Groups.INFRASTRUCTURE, "AzureClusterIdentity").orElseThrow();
    ObjectNode identity = empty(kind);
    identity.withObject("/spec/clientSecret").put("name", "private").put("namespace", "other");

    assertThat(refusal(READER, kind, identity, null))
        .contains("spec refers to Secret other/private");
  }

  @Test
  void anEmbeddedResourceWithoutAnAnnotationNeedsTheDefaultSecret() {
    Kind kind = Kinds.findByArgument("AzureASOManagedMachinePool").orElseThrow();
    ObjectNode old = empty(kind);
    old.withObject("/spec/resources/0/spec").put("mode", "User");
    ObjectNode changed = old.deepCopy();
    changed.withObject("/spec/resources/0/spec").put("mode", "System");

    assertThat(refusal(WRITER, kind, old, null)).contains("Secret team/aso-credential");
    assertThat(refusal(WRITER, kind, changed, old)).contains("Secret team/aso-credential");
    assertThat(refusal(READER, kind, changed, old)).isEmpty();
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

  static JsonNode readSchema(Kind kind) throws IOException {
    try (InputStream in =
        Kind.class.getResourceAsStream("/crds/" + kind.resourceName() + ".yaml")) {
      return new ObjectMapper(new YAMLFactory())
          .readTree(in)
          .at("/spec/versions")
          .valueStream()
          .filter(version -> version.path("storage").asBoolean())
          .findFirst()
          .orElseThrow()
          .at("/schema/openAPIV3Schema");
    }
  }

  private static void collect(JsonNode schema, String pointer, Map<String, JsonNode> fields) {
    if (schema.has("items")) {
      collect(schema.path("items"), pointer + "/0", fields);
    }
    if (schema.path("additionalProperties").isObject()) {
      collect(schema.path("additionalProperties"), pointer + "/key", fields);
    }
    for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
      if (SUSPECT.matcher(field.getKey()).matches()) {
        fields.put(pointer + "/" + field.getKey(), field.getValue());
      } else {
        collect(field.getValue(), pointer + "/" + field.getKey(), fields);
      }
    }
  }

  static ObjectNode empty(Kind kind) {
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
          object
              .withObject(pointer + "/0")
              .put("kind", "Secret")
              .put("name", "private")
              .withObject("/metadata/annotations")
              .put(CREDENTIAL_FROM, "private");
      default ->
          object
              .withObject(schema.path("properties").has("secret") ? pointer + "/secret" : pointer)
              .put("kind", "Secret")
              .put("name", "private");
    }
    return object;
  }

  /** The message of the refusal; empty if the write is allowed. */
  private static String refusal(User user, Kind kind, ObjectNode object, ObjectNode old) {
    return refusal(rights, user, kind, object, old);
  }

  static String refusal(UserReview check, User user, Kind kind, ObjectNode object, ObjectNode old) {
    ApiCall call =
        ApiCall.of(
            old == null ? "POST" : "PUT",
            kind,
            ApiPaths.of(kind, object.at("/metadata/namespace").asText(), ""),
            user);
    Change change =
        new Change(call, old == null ? Operation.CREATE : Operation.UPDATE, object, old, List.of());
    Future<Void> verdict =
        check
            .find(call)
            .compose(review ->
                review.map(found -> found.validate(change)).orElseGet(Future::succeededFuture));
    assertThat(verdict.isComplete()).isTrue();
    return verdict.failed() ? verdict.cause().getMessage() : "";
  }
}
