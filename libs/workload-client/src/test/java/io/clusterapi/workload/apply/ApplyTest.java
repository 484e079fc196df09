package io.clusterapi.workload.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.apply.Apply.Action;
import io.clusterapi.workload.apply.Apply.Mode;
import io.clusterapi.workload.apply.Apply.Outcome;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplyTest {
  private static final ObjectNode CONFIG =
      object("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m, namespace: a}\ndata: {k: one}");
  private static final ObjectNode NAMESPACE =
      object("apiVersion: v1\nkind: Namespace\nmetadata: {name: a}");

  private final WorkloadApi api = new WorkloadApi();
  private final WorkloadConnection connection = api.connect();

  @BeforeEach
  void discovery() {
    api.server()
        .expect()
        .get()
        .withPath("/api/v1")
        .andReturn(
            200,
            """
            {"kind":"APIResourceList","groupVersion":"v1","resources":[
             {"name":"configmaps","kind":"ConfigMap","namespaced":true,"verbs":["get"]},
             {"name":"configmaps/x","kind":"ConfigMap","namespaced":true,"verbs":["get"]},
             {"name":"namespaces","kind":"Namespace","namespaced":false,"verbs":["get"]}]}
            """)
        .always();
  }

  @AfterEach
  void stop() {
    connection.close();
    api.close();
  }

  @Test
  void namespacesAndDefinitionsComeBeforeWhatNeedsThemAndTheRestKeepsItsOrder() {
    List<ObjectNode> objects =
        List.of(
            kind("DaemonSet"),
            kind("ClusterRole"),
            kind("ConfigMap"),
            kind("CustomResourceDefinition"),
            kind("ServiceAccount"),
            kind("Secret"),
            kind("Namespace"));

    assertThat(Apply.sorted(objects))
        .extracting(o -> o.path("kind").asText())
        .containsExactly(
            "Namespace",
            "CustomResourceDefinition",
            "Secret",
            "ConfigMap",
            "ServiceAccount",
            "DaemonSet",
            "ClusterRole");
  }

  @Test
  void absentObjectsAreCreatedAndExistingOnesLeftAlone() {
    assertThat(connection.apply().apply(List.of(CONFIG, NAMESPACE), Mode.CREATE_IF_ABSENT))
        .containsExactly(
            new Outcome("Namespace a", Action.CREATED, null, ""),
            new Outcome("ConfigMap a/m", Action.CREATED, null, ""));

    ObjectNode changed = CONFIG.deepCopy();
    ((ObjectNode) changed.path("data")).put("k", "two");
    assertThat(connection.apply().apply(List.of(changed), Mode.CREATE_IF_ABSENT))
        .extracting(Outcome::action)
        .containsExactly(Action.UNCHANGED);
    assertThat(value()).isEqualTo("one");
  }

  /** A Service with an address of its own, for one: applied again after others have failed. */
  @Test
  void anExistingObjectThatIsRefusedForWhatItHasIsLeftAlone() {
    connection.apply().apply(List.of(CONFIG), Mode.CREATE_IF_ABSENT);
    for (String namespace : List.of("a", "b")) {
      api.server()
          .expect()
          .post()
          .withPath("/api/v1/namespaces/" + namespace + "/configmaps")
          .andReturn(422, "{\"kind\":\"Status\",\"code\":422,\"message\":\"already allocated\"}")
          .once();
    }
    ObjectNode absent = CONFIG.deepCopy();
    ((ObjectNode) absent.path("metadata")).put("namespace", "b");

    assertThat(connection.apply().apply(List.of(CONFIG, absent), Mode.CREATE_IF_ABSENT))
        .extracting(Outcome::action)
        .containsExactly(Action.UNCHANGED, Action.FAILED);
  }

  @Test
  void applyingSendsTheFieldsOfTheSourceAndNothingAServerSets() throws InterruptedException {
    String path = "/api/v1/namespaces/a/configmaps/m";
    String stored =
        """
        {"apiVersion":"v1","kind":"ConfigMap",
         "metadata":{"name":"m","namespace":"a","resourceVersion":"%s","managedFields":[
          {"manager":"fabric8-kubernetes-client","operation":"Update","apiVersion":"v1",
           "fieldsType":"FieldsV1","fieldsV1":{"f:data":{"f:k":{}}}}]}}
        """;
    api.server().expect().get().withPath(path).andReturn(200, stored.formatted("7")).once();
    api.server().expect().patch().withPath(path).andReturn(200, stored.formatted("8")).once();
    api.server()
        .expect()
        .patch()
        .withPath(path + "?fieldManager=capi-clusterresourceset&force=true")
        .andReturn(200, stored.formatted("9"))
        .once();
    ObjectNode exported = CONFIG.deepCopy();
    ((ObjectNode) exported.path("metadata")).put("resourceVersion", "3").put("uid", "u");

    assertThat(connection.apply().apply(List.of(exported), Mode.APPLY_ANEW))
        .containsExactly(new Outcome("ConfigMap a/m", Action.PATCHED, null, ""));

    assertThat(api.server().getLastRequest().getBody().readUtf8()).isEqualTo(CONFIG.toString());
  }

  /** Server-side apply refuses a list with a key twice, such as two variables of one name. */
  @Test
  void anObjectThatServerSideApplyRefusesIsCreatedAndThenPatched() {
    api.server()
        .expect()
        .patch()
        .withPath(
            "/api/v1/namespaces/a/configmaps/m?fieldManager=capi-clusterresourceset&force=true")
        .andReturn(
            500,
            "{\"kind\":\"Status\",\"code\":500,\"message\":\"failed to create typed patch object\"}")
        .always();
    ObjectNode changed = CONFIG.deepCopy();
    ((ObjectNode) changed.path("data")).put("k", "two");

    assertThat(connection.apply().apply(List.of(CONFIG, changed), Mode.APPLY))
        .extracting(Outcome::action)
        .containsExactly(Action.CREATED, Action.PATCHED);
    assertThat(value()).isEqualTo("two");
  }

  @Test
  void anExportedObjectIsCreatedWithoutTheFieldsOfItsOldServer() throws InterruptedException {
    ObjectNode exported = CONFIG.deepCopy();
    ((ObjectNode) exported.path("metadata")).put("resourceVersion", "3").put("uid", "u");
    api.server()
        .expect()
        .post()
        .withPath("/api/v1/namespaces/a/configmaps")
        .andReturn(201, CONFIG.toString())
        .once();

    connection.apply().apply(List.of(exported), Mode.CREATE_IF_ABSENT);

    assertThat(api.server().getLastRequest().getBody().readUtf8())
        .doesNotContain("resourceVersion", "uid");
  }

  /** Each further object would wait for its own timeout. */
  @Test
  void aFailureOfTheConnectionEndsTheCalls() {
    api.server()
        .expect()
        .post()
        .withPath("/api/v1/namespaces")
        .andReturn(401, "{\"kind\":\"Status\",\"code\":401}")
        .always();

    List<Outcome> outcomes =
        connection.apply().apply(List.of(CONFIG, NAMESPACE), Mode.CREATE_IF_ABSENT);

    assertThat(outcomes)
        .extracting(Outcome::problem)
        .containsExactly(Problem.UNAUTHORIZED, Problem.UNAUTHORIZED);
    assertThat(api.direct().configMaps().inNamespace("a").withName("m").get()).isNull();
  }

  @Test
  void anObjectWithoutNamespaceGoesToDefault() {
    connection
        .apply()
        .apply(
            List.of(object("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}")),
            Mode.CREATE_IF_ABSENT);

    assertThat(api.direct().configMaps().inNamespace("default").withName("m").get()).isNotNull();
  }

  @Test
  void oneFailureIsReportedAndDoesNotStopTheOthers() {
    ObjectNode unknown = object("apiVersion: v1\nkind: Gadget\nmetadata: {name: g}");
    ObjectNode nameless = object("apiVersion: v1\nkind: Namespace\nmetadata: {}");

    List<Outcome> outcomes =
        connection.apply().apply(List.of(unknown, nameless, CONFIG), Mode.CREATE_IF_ABSENT);

    assertThat(outcomes)
        .extracting(Outcome::action)
        .containsExactly(Action.FAILED, Action.CREATED, Action.FAILED);
    assertThat(outcomes.get(0).message())
        .isEqualTo("Namespace (no name): metadata.name is missing");
    assertThat(outcomes.get(2).problem()).isEqualTo(Problem.NOT_FOUND);
    assertThat(outcomes.get(2).message()).contains("does not know kind Gadget of v1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          policy/v1beta1     | PodDisruptionBudget | serves kind PodDisruptionBudget as policy/v1, not as policy/v1beta1
          extensions/v1beta1 | DaemonSet           | set the object's apiVersion to apps/v1
          v1beta1            | ConfigMap           | set the object's apiVersion to v1
          policy/v1beta1     | PodSecurityPolicy   | remove the object if Kubernetes has dropped the kind
          example.com/v1     | Gadget              | apply its CustomResourceDefinition first
          """)
  void aKindThatIsNotServedAsWrittenGetsTheRemedyThatHelps(
      String apiVersion, String kind, String remedy) {
    serve("policy", "PodDisruptionBudget");
    serve("apps", "DaemonSet");
    for (String absent :
        List.of(
            "/apis/policy/v1beta1",
            "/apis/extensions/v1beta1",
            "/api/v1beta1",
            "/apis/example.com",
            "/apis/example.com/v1")) {
      api.server().expect().get().withPath(absent).andReturn(404, "").always();
    }
    ObjectNode object =
        object("{apiVersion: %s, kind: %s, metadata: {name: x}}".formatted(apiVersion, kind));

    Outcome outcome = connection.apply().apply(List.of(object), Mode.CREATE_IF_ABSENT).getFirst();

    assertThat(outcome.problem()).isEqualTo(Problem.NOT_FOUND);
    assertThat(outcome.message()).contains(remedy);
    if (outcome.message().contains("apiVersion to ")) {
      object.put("apiVersion", outcome.message().split("apiVersion to ", 2)[1]);
      assertThat(connection.apply().apply(List.of(object), Mode.CREATE_IF_ABSENT))
          .extracting(Outcome::action)
          .containsExactly(Action.CREATED);
    }
  }

  private void serve(String group, String kind) {
    String versions =
        """
        {"kind":"APIGroup","name":"%s","versions":[{"groupVersion":"%1$s/v1","version":"v1"}]}
        """;
    String kinds =
        """
        {"kind":"APIResourceList","resources":[{"name":"%ss","kind":"%s","namespaced":true}]}
        """;
    api.server()
        .expect()
        .get()
        .withPath("/apis/" + group)
        .andReturn(200, versions.formatted(group))
        .always();
    api.server()
        .expect()
        .get()
        .withPath("/apis/" + group + "/v1")
        .andReturn(200, kinds.formatted(kind.toLowerCase(Locale.ROOT), kind))
        .always();
  }

  private String value() {
    return api.direct().configMaps().inNamespace("a").withName("m").get().getData().get("k");
  }

  private static ObjectNode kind(String kind) {
    return object("kind: " + kind);
  }

  private static ObjectNode object(String yaml) {
    try {
      return (ObjectNode) new YAMLMapper().readTree(yaml);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
