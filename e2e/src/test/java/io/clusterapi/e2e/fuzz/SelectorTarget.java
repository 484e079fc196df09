package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.FieldSelector;
import io.clusterapi.http.protocol.LabelSelector;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowSpec;
import java.util.stream.Stream;

/**
 * The input is a label selector or a field selector in the syntax of queries, or a label selector
 * in JSON. The JSON form must select the same objects after it is written as a query.
 */
final class SelectorTarget implements FuzzTarget {
  @Override
  public boolean accepts(byte[] input) {
    String text = new String(input, UTF_8);
    if (text.startsWith("{")) {
      return acceptsJson(input);
    }
    boolean labels = acceptsLabels(text);
    return acceptsFields(text) || labels;
  }

  private static boolean acceptsLabels(String text) {
    LabelSelector selector;
    try {
      selector = LabelSelector.parse(text);
    } catch (ApiFailure e) {
      assertThat(e.code()).isEqualTo(400);
      return false;
    }
    ObjectNode object = Mapper.json().createObjectNode();
    ObjectNode labels = object.withObject("/metadata/labels");
    String[] words = text.split("[\\s,()=!<>]+");
    for (int i = 0; i + 1 < words.length; i++) {
      labels.putIfAbsent(words[i], labels.textNode(words[i + 1]));
    }
    if (selector.matches(object)) {
      // The store uses these words to skip objects without reading them.
      selector.requiredWords().forEach(word -> assertThat(labels.toString()).contains(word));
    }
    return true;
  }

  private static boolean acceptsFields(String text) {
    FieldSelector selector;
    try {
      selector = FieldSelector.parse(Kinds.of(MaintenanceWindow.class), text);
    } catch (ApiFailure e) {
      assertThat(e.code()).isEqualTo(400);
      return false;
    }
    ObjectNode object = Mapper.json().createObjectNode();
    object.putObject("metadata").put("name", "demo").put("namespace", "default");
    if (selector.matches(object)) {
      assertThat(selector.name().orElse("demo")).isEqualTo("demo");
    }
    return true;
  }

  private static boolean acceptsJson(byte[] input) {
    ObjectNode fields = Mapper.json().createObjectNode();
    fields.putArray("windows").addObject().put("start", "02:00").put("duration", "1h");
    MaintenanceWindowSpec spec;
    try {
      spec = CalendarTarget.admit(fields.set("clusterSelector", Bodies.json(input))).getSpec();
    } catch (ApiFailure | AdmissionRefused _) {
      return false;
    }
    LabelSelector query = LabelSelector.parse(LabelSelectors.format(spec.clusterSelector));
    ObjectNode object = Mapper.json().createObjectNode();
    ObjectNode labels = object.withObject("/metadata/labels");
    Runnable compare =
        () ->
            assertThat(query.matches(object))
                .isEqualTo(LabelSelectors.selects(spec.clusterSelector, object));
    compare.run();
    spec.clusterSelector.getMatchLabels().forEach(labels::put);
    compare.run();
    for (var requirement : spec.clusterSelector.getMatchExpressions()) {
      labels.put(requirement.getKey(), requirement.getValues().stream().findFirst().orElse(""));
      compare.run();
    }
    return true;
  }

  @Override
  public Stream<byte[]> seeds() {
    return ProjectFiles.objects()
        .flatMap(SelectorTarget::selectorsOf)
        .distinct()
        .map(text -> text.getBytes(UTF_8));
  }

  /** Each label of the object with each operator, as a query and in JSON. */
  private static Stream<String> selectorsOf(JsonNode object) {
    Stream<String> forms =
        Stream.of(
            "%s=%s",
            "%s!=%s,!b",
            "%s in (%s,b),c",
            "%s notin (%s),b>1,c<2",
            "metadata.name!=%s,metadata.namespace==%s",
            "{\"matchLabels\":{\"%s\":\"%s\"}}",
            "{\"matchExpressions\":[{\"key\":\"%s\",\"operator\":\"NotIn\",\"values\":[\"%s\"]}]}");
    return forms.flatMap(form ->
        LabelSelectors.labelsOf(object).entrySet().stream()
            .map(label -> form.formatted(label.getKey(), label.getValue())));
  }
}
