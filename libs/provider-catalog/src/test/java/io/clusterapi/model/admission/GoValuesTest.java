package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.update;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import io.clusterapi.model.schema.ObjectSchema;
import io.clusterapi.model.schema.SchemaSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API stores no value that a typed Go client cannot decode, and serves none. */
class GoValuesTest {
  /** Values that release 0.4 stored, by their type. */
  private static final Map<String, List<String>> UNDECODABLE =
      Map.of(
          "date-time",
              List.of(
                  "'2031-03-04T02:00Z'",
                  "'2031-03-04t02:00:00Z'",
                  "'2031-03-04T02:00:00z'",
                  "'2031-03-04T02:00:00.Z'",
                  "'2031-03-04t02:00:00.123Z'",
                  "'2031-03-04T02:00:00.123z'",
                  "'2031-03-04T02:00:00.123+01'",
                  "'2031-03-04T02:00:00+01'",
                  "'2031-03-04T02:00:00+01:00:30'",
                  "'+12031-03-04T02:00:00Z'"),
          "duration", List.of("''", "1d", "'300'", "9999999h"),
          "byte", List.of("dGVzdA"),
          "int-or-string", List.of("4294967296", "-4294967296"),
          "quantity", List.of("\"1Gi\\n\"", "'1e99999999999999999999'"),
          "variable-schema",
              List.of(
                  "{type: number, minimum: 0.5}",
                  "{type: object, properties: {a: {type: string, required: true}}}"));

  /** Values that Go decodes, by their type. */
  private static final Map<String, List<String>> DECODABLE =
      Map.of(
          "date-time",
              List.of(
                  "'2031-03-04T02:00:00Z'",
                  "'2031-03-04T02:00:00.1Z'",
                  "'2031-03-04T02:00:00.123Z'",
                  "'2031-03-04T02:00:00.123456789Z'",
                  "'2031-03-04T02:00:00+01:00'",
                  "null"),
          "duration", List.of("5m", "1h30m0s", "'0'"),
          "byte", List.of("dGVzdA==", "''"),
          "int-or-string", List.of("1", "-1", "25%"),
          "quantity", List.of("1", "500m", "'0.5'", "2Gi"));

  private record Field(Kind kind, JsonPointer place, JsonNode schema) {
    String type() {
      if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
        return schema.has("pattern") ? "quantity" : "int-or-string";
      }
      return schema.path("format").asText();
    }

    String name() {
      return place.last().getMatchingProperty();
    }

    @Override
    public String toString() {
      return kind.kind() + " " + place;
    }
  }

  @Test
  void eachFieldOfEachKindRefusesSuchValuesAndShowsAStoredOneInAnotherForm() {
    int covered = 0;
    for (Kind kind : Kinds.all()) {
      ObjectSchema schema = Schemas.of(kind);
      ObjectNode sample = SchemaSample.of(kind, _ -> true);
      for (Field field : fields(kind)) {
        if (UNDECODABLE.containsKey(field.type())) {
          covered++;
          UNDECODABLE.get(field.type()).forEach(value -> check(schema, sample, field, value));
        }
      }
    }
    System.out.printf("%d fields have a Go type with a syntax of its own%n", covered);
    assertThat(covered).isGreaterThan(190);
  }

  private static void check(ObjectSchema schema, ObjectNode sample, Field field, String yaml) {
    ObjectNode good = only(sample, field.place());
    ObjectNode bad = good.deepCopy();
    ((ObjectNode) bad.at(field.place().head())).set(field.name(), value(yaml));
    String what = field + " " + yaml;

    assertThat(countErrors(schema, good, field)).as(what).isZero();
    assertThat(countErrors(schema, bad, field)).as(what).isOne();
    assertThat(countErrors(schema, schema.decodable(bad), field)).as(what).isZero();
    assertThat(schema.decodable(good)).as(what).isSameAs(good);
    if (!field.name().equals("key")) {
      assertThat(schema.isSurelyDecodable(bad.toString())).as(what).isFalse();
    }
  }

  /** Otherwise a list parses each such object. Only a variable's schema needs that. */
  @Test
  void theTextOfEachKindShowsThatItsValidValuesAreDecodable() {
    for (Kind kind : Kinds.all()) {
      ObjectSchema schema = Schemas.of(kind);
      ObjectNode sample = SchemaSample.of(kind, name -> !name.equals("variables"));
      assertThat(schema.isSurelyDecodable(sample.toString())).as(kind.kind()).isTrue();
      for (Field field : fields(kind)) {
        if (DECODABLE.containsKey(field.type()) && !sample.at(field.place()).isMissingNode()) {
          ObjectNode object = only(sample, field.place());
          for (String yaml : DECODABLE.get(field.type())) {
            ((ObjectNode) object.at(field.place().head())).set(field.name(), value(yaml));
            String what = field + " " + yaml;
            assertThat(schema.isSurelyDecodable(object.toString())).as(what).isTrue();
            assertThat(schema.decodable(object)).as(what).isSameAs(object);
          }
        }
      }
    }
  }

  /** The sample without the fields beside the path. */
  private static <T extends JsonNode> T only(T sample, JsonPointer path) {
    T copy = sample.deepCopy();
    JsonNode node = copy;
    for (JsonPointer rest = path; !rest.matches(); rest = rest.tail()) {
      node =
          node instanceof ObjectNode object
              ? object.retain(rest.getMatchingProperty()).get(rest.getMatchingProperty())
              : node.get(0);
    }
    return copy;
  }

  private static long countErrors(ObjectSchema schema, ObjectNode object, Field field) {
    return schema.validate(object).stream()
        .filter(error -> !error.type().name().equals("REQUIRED"))
        .filter(error -> error.path().matches(".*[.\\[]" + field.name() + "]?"))
        .count();
  }

  /** A new field cannot leave the test above by lacking its format. */
  @Test
  void eachIntegerTimeAndDurationHasItsFormat() {
    List<Field> all = Kinds.all().stream().flatMap(kind -> fields(kind).stream()).toList();

    assertThat(all)
        .filteredOn(field -> field.schema().path("type").asText().equals("integer"))
        .hasSizeGreaterThan(500)
        .allMatch(field -> field.type().matches("int(32|64)"));
    assertThat(all)
        .filteredOn(field -> field.schema().path("type").asText().equals("string"))
        .filteredOn(field -> !field.kind().group().equals(Groups.OPERATIONS))
        // AKS takes these times in one unit each, so Go has them as strings with a pattern.
        .filteredOn(field ->
            !(field.kind().kind().startsWith("AzureManaged") && field.schema().has("pattern")))
        .filteredOn(field ->
            field.name().matches(".*(Time|Date|At|[aA]fter|[tT]imeout|Duration|Period|Interval)"))
        .allMatch(field -> field.type().matches("date-time|duration"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2031-03-04T02:00Z         | 2031-03-04T02:00:00Z
          2031-03-04t02:00+01       | 2031-03-04T02:00:00+01:00
          2031-03-04T02:00+00:00:30 | 2031-03-04T01:59:30Z
          +12031-03-04T02:00:00Z    | 9999-12-31T23:59:59Z
          """)
  void theRefusalOfATimeNamesAFormThatIsTaken(String written, String remedy) {
    String path = "spec.rollout.after";

    assertThat(refusals(with("MachineDeployment", path, "'" + written + "'")))
        .singleElement()
        .asString()
        .startsWith(path)
        .endsWith("such as " + remedy);
    assertThat(refusals(with("MachineDeployment", path, "'" + remedy + "'"))).isEmpty();
  }

  @Test
  void aStoredValueStaysUntilAWriterChangesIt() {
    String path = "spec.rollout.after";
    ObjectNode stored =
        with(create(Objects.valid("KubeadmControlPlane")).object(), path, "'2031-03-04T02:00Z'");
    ObjectNode shown = Schemas.of(Objects.kind(stored)).decodable(stored);

    assertThat(Trees.text(shown, path)).isEqualTo("2031-03-04T02:00:00Z");
    for (ObjectNode sent : List.of(stored, shown)) {
      assertThat(update(stored, with(sent, "spec.replicas", "5")).object())
          .isEqualTo(with(stored, "spec.replicas", "5"));
    }
    ObjectNode later = with(stored, path, "'2032-01-01T00:00:00Z'");
    assertThat(update(stored, later).object()).isEqualTo(later);
    assertThat(
            update(stored, with(stored, "spec.rollout.after", null))
                .object()
                .at("/spec/rollout/after")
                .isMissingNode())
        .isTrue();
    assertThatThrownBy(() -> update(stored, with(stored, path, "'2032-01-01T00:00Z'")))
        .isInstanceOf(AdmissionRefused.class);
  }

  @Test
  void aTemplateStoresNoEmptyDurationButKeepsAStoredOne() {
    String path = "spec.template.spec.backend.docker.bootstrapTimeout";
    ObjectNode manifest = with("DevMachineTemplate", path, "''");
    ObjectNode fresh = create(manifest).object();
    ObjectNode released = with(fresh, path, "''");

    assertThat(Trees.at(fresh, path).isMissingNode()).isTrue();
    assertThat(Schemas.of(Objects.kind(fresh)).decodable(released)).isEqualTo(fresh);
    assertThat(update(released, manifest).object()).isEqualTo(released);
    assertThat(update(released, fresh).object()).isEqualTo(fresh);
  }

  /** An older version shows these as they were written. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MachineDeployment | spec.template.spec.nodeDrainTimeout | 1d          | without days, such as 24h
          MachineDeployment | spec.template.spec.nodeDrainTimeout | 9999999h    | at most 292 years
          MachineDeployment | spec.progressDeadlineSeconds        | 4294967296  | a 32-bit integer
          MachineDeployment | spec.revisionHistoryLimit           | ten         | a 32-bit integer
          Cluster           | spec.topology.rolloutAfter          | 2031-03-04T02:00Z | a time such as
          KubeadmConfig     | spec.useExperimentalRetryJoin       | "'true'"    | true or false
          KubeadmConfig     | spec.clusterConfiguration.kubernetesVersion | 1.30 | a string
          KubeadmConfig     | spec.clusterConfiguration.networking | {podSubnet: [a]} | an object of strings
          """,
      quoteCharacter = '"')
  void v1beta1RefusesThemAlsoInFieldsThatAreNotStored(
      String kind, String path, String value, String words) {
    ObjectNode manifest = with(older(Objects.valid(kind)), path, value);

    assertThatThrownBy(() -> Conversion.toStorage(manifest))
        .isInstanceOf(ConversionRefused.class)
        .hasMessageContainingAll(path, words);
  }

  @Test
  void v1beta1ShowsAStoredDurationThatWasTooLongAsItsSeconds() {
    ObjectNode stored = with("Machine", "spec.deletion.nodeDrainTimeoutSeconds", "2147483647");
    stored
        .withObject("/metadata/annotations")
        .put(
            "cluster.x-k8s.io/conversion-data",
            value(
                    "{restore: [{path: /spec/nodeDrainTimeout, found: 596523h14m7s, value: 9999999h}]}")
                .toString());

    assertThat(Trees.text(older(stored), "spec.nodeDrainTimeout")).isEqualTo("596523h14m7s");
  }

  private static ObjectNode older(ObjectNode object) {
    return Conversion.to(object, Objects.kind(object).apiVersion("v1beta1"));
  }

  private static JsonNode value(String yaml) {
    return Yaml.tree("{value: " + yaml + "}").get("value");
  }

  /** All but the metadata, whose times the server sets. */
  private static List<Field> fields(Kind kind) {
    List<Field> fields = new ArrayList<>();
    collect(new Field(kind, JsonPointer.empty(), Schemas.of(kind).document()), fields);
    fields.removeIf(field -> field.place().matches() || field.place().matchesProperty("metadata"));
    return fields;
  }

  private static void collect(Field field, List<Field> into) {
    into.add(field);
    JsonNode schema = field.schema();
    JsonPointer place = field.place();
    schema
        .path("properties")
        .forEachEntry(
            (name, one) -> collect(new Field(field.kind(), place.appendProperty(name), one), into));
    if (schema.has("items")) {
      collect(new Field(field.kind(), place.appendIndex(0), schema.get("items")), into);
    }
    if (schema.has("additionalProperties")) {
      collect(
          new Field(field.kind(), place.appendProperty("key"), schema.get("additionalProperties")),
          into);
    }
  }
}
