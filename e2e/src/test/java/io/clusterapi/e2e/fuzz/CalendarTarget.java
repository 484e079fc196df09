package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.model.schema.FieldValidation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The input is the spec of a MaintenanceWindow in JSON. Every admitted spec must be usable. */
final class CalendarTarget implements FuzzTarget {
  private static final Kind KIND = Kinds.of(MaintenanceWindow.class);

  /** Europe changes its clocks at the second and third of these times. */
  private static final List<Instant> TIMES =
      Stream.of("2027-12-24T09:00:00Z", "2027-03-28T01:00:00Z", "2027-10-31T01:00:00Z")
          .map(Instant::parse)
          .toList();

  @Override
  public boolean accepts(byte[] input) {
    MaintenanceWindow window;
    try {
      window = admit(Bodies.json(input));
    } catch (ApiFailure | AdmissionRefused _) {
      checkDuration(new String(input, UTF_8));
      return false;
    }
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(window));
    for (Instant time : TIMES) {
      Instant opening = calendar.nextOpening(time);
      assertThat(opening).isAfterOrEqualTo(time);
      assertThat(calendar.isOpen(opening)).as("open at its next opening").isTrue();
      assertThat(calendar.findFreeze(opening)).isEmpty();
      calendar.nextClosing(opening).ifPresent(closing -> assertThat(closing).isAfter(opening));
    }
    MaintenanceWindow stored = Mapper.copy(window, MaintenanceWindow.class);
    assertThat(MaintenanceCalendar.of(List.of(stored))).isEqualTo(calendar);
    return true;
  }

  private static void checkDuration(String text) {
    Durations.parse(text)
        .ifPresent(seconds ->
            assertThat(Durations.parse(Durations.toText(LongNode.valueOf(seconds)).asText()))
                .contains(seconds));
  }

  /**
   * @throws AdmissionRefused if the spec is invalid
   */
  static MaintenanceWindow admit(JsonNode spec) {
    ObjectNode object =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", KIND.apiVersion())
            .put("kind", KIND.kind());
    object.putObject("metadata").put("name", "fuzzed").put("namespace", "default");
    object.set("spec", spec);
    return Mapper.fromTree(
        Admission.admit(KIND, object, Optional.empty(), FieldValidation.WARN).object(),
        MaintenanceWindow.class);
  }

  @Override
  public Stream<byte[]> seeds() {
    return ProjectFiles.objects()
        .filter(object -> ProjectFiles.hasKind(object, KIND.kind()))
        .flatMap(object ->
            Stream.concat(
                Stream.of(object.path("spec").toString()),
                object.findValuesAsText("duration").stream()))
        .map(text -> text.getBytes(UTF_8));
  }
}
