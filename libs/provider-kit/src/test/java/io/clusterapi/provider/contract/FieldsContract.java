package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.testing.UnreadFields;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.service.ProviderService;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Every field that a user can declare works, is refused, or is listed in {@code
 * docs/reference/fields.md} with the reason why it has no effect. The refusals on that page are
 * those of the provider.
 */
@TestInstance(Lifecycle.PER_CLASS)
public abstract class FieldsContract {
  private final String provider;
  private final DeclaredFields fields;
  private final List<FieldsPage.Line> lines;

  protected FieldsContract(String provider) {
    this.provider = provider;
    this.fields = new DeclaredFields(provider);
    this.lines = FieldsPage.of(provider);
  }

  /** JSON of accepted objects, one of each kind for which the page lists refusals. */
  protected abstract List<String> valid();

  /** The provider's refusal of a stored object, as its condition shows it. */
  protected abstract Optional<String> refusal(HasMetadata object);

  /** JSON of an element of the list with this name. The test sets the refused field in it. */
  protected String element(String list) {
    return "{}";
  }

  /** The path under which the guide lists a field that two kinds share. */
  protected String listedAs(String path) {
    return path;
  }

  private boolean isListed(String path, BiPredicate<FieldsPage.Line, String> lists) {
    return lines.stream()
        .anyMatch(line -> lists.test(line, path) || lists.test(line, listedAs(path)));
  }

  /** Fields whose objects are passed on as a whole, so no code names their contents. */
  protected Set<String> handedOn() {
    return Set.of();
  }

  @Test
  void everyFieldIsReadOrListedInTheGuide() {
    assertThat(fields.paths()).hasSizeGreaterThan(30);
    Set<String> silent = new TreeSet<>(fields.unread());
    silent.removeIf(
        path -> isListed(path, FieldsPage.Line::covers) || isListed(path, FieldsPage.Line::names));
    silent.removeIf(path -> handedOn().stream().anyMatch(whole -> path.contains(whole + ".")));
    assertThat(silent).as("fields that are stored and never read").isEmpty();
  }

  @Test
  void noCodeReadsFieldsOfRecordsThatAreListedAsUnread() {
    UnreadFields.check(unread(), "io.clusterapi.provider", "io.clusterapi." + provider);
  }

  /** The fields of other services' records that the provider's service lists as unread. */
  protected Map<Class<? extends SpecificRecord>, Set<String>> unread() {
    return ProviderService.UNREAD;
  }

  @Test
  void everyRefusedFieldIsListedInTheGuide() {
    Set<String> silent = new TreeSet<>(fields.onlyRefused());
    silent.removeIf(path -> isListed(path, FieldsPage.Line::names));
    assertThat(silent).as("refused fields that the guide does not name").isEmpty();
  }

  @Test
  void theGuideListsOnlyExistingFields() {
    assertThat(lines).isNotEmpty();
    assertThat(lines.stream().map(FieldsPage.Line::path))
        .allMatch(path -> path.endsWith(" spec") || fields.paths().contains(path));
  }

  /** Otherwise the page would warn of fields that work. */
  @Test
  void noCodeReadsFieldsThatTheGuideCallsWithoutEffect() {
    assertThat(
            lines.stream()
                .filter(line -> !line.refused())
                .map(FieldsPage.Line::path)
                .filter(path -> fields.paths().contains(path))
                .filter(path -> !fields.unread().contains(path)))
        .as("fields that code reads though the guide says they have no effect")
        .isEmpty();
  }

  @TestFactory
  Stream<DynamicTest> refusesInTheWordsOfTheGuide() {
    return lines.stream()
        .filter(FieldsPage.Line::refused)
        .map(line ->
            DynamicTest.dynamicTest(
                line.path() + " " + line.value(),
                () ->
                    assertThat(refused(line))
                        .as("%s with %s %s", provider, line.path(), line.value())
                        .hasValue(line.text())));
  }

  @Test
  void objectsWithoutRefusedFieldsAreAccepted() {
    assertThat(valid()).allSatisfy(object -> assertThat(answer(tree(object))).isEmpty());
  }

  private Optional<String> refused(FieldsPage.Line line) throws JsonProcessingException {
    String kind = line.path().substring(0, line.path().indexOf(' '));
    ObjectNode tree =
        valid().stream()
            .map(FieldsContract::tree)
            .filter(object -> object.path("kind").asText().equals(kind))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no valid " + kind + " to start from"));
    set(tree, line.path().substring(kind.length() + 1), Mapper.json().readTree(line.value()));
    return answer(tree);
  }

  private static ObjectNode tree(String json) {
    try {
      return (ObjectNode) Mapper.json().readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("no JSON: " + json, e);
    }
  }

  private Optional<String> answer(ObjectNode tree) {
    Kind kind =
        Kinds.all().stream()
            .filter(one -> one.kind().equals(tree.path("kind").asText()))
            .findFirst()
            .orElseThrow();
    ObjectNode stored;
    try {
      stored = Admission.admit(kind, tree, Optional.empty(), FieldValidation.STRICT).object();
    } catch (AdmissionRefused refused) {
      return Optional.of(
          refused.errors().stream().map(FieldError::answer).collect(Collectors.joining(", ")));
    }
    return refusal(Mapper.fromTree(stored, kind.type()));
  }

  private void set(ObjectNode tree, String path, JsonNode value) {
    String[] names = path.split("\\.");
    ObjectNode at = tree;
    for (int i = 0; i < names.length - 1; i++) {
      String name = names[i].replace("[]", "");
      JsonNode next = at.path(name);
      if (names[i].endsWith("[]")) {
        ArrayNode list = next.isArray() ? (ArrayNode) next : at.putArray(name);
        if (list.isEmpty()) {
          list.add(tree(element(name)));
        }
        at = (ObjectNode) list.get(0);
      } else {
        at = next.isObject() ? (ObjectNode) next : at.putObject(name);
      }
    }
    at.set(names[names.length - 1], value);
  }
}
