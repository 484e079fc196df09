package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** A MaintenanceWindow needs a valid selector, a known time zone, and times that can be read. */
public final class MaintenanceWindowRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Selectors.check(Trees.at(object, "spec.clusterSelector"), "spec.clusterSelector", problems);
    String zone = Trees.text(object, "spec.timeZone");
    if (!zone.isEmpty() && !ZoneId.getAvailableZoneIds().contains(zone)) {
      problems.invalid(
          "spec.timeZone", zone, "must be the name of a time zone, such as Europe/Berlin or UTC");
    }
    JsonNode windows = object.at("/spec/windows");
    JsonNode exclusions = object.at("/spec/exclusions");
    if (windows.isEmpty() && exclusions.isEmpty()) {
      problems.required(
          "spec.windows", "define at least one window, or a freeze in spec.exclusions");
    }
    for (int i = 0; i < windows.size(); i++) {
      checkWindow(windows.path(i), "spec.windows[" + i + "]", problems);
    }
    for (int i = 0; i < exclusions.size(); i++) {
      checkExclusion(exclusions.path(i), "spec.exclusions[" + i + "]", problems);
    }
  }

  private static void checkWindow(JsonNode window, String path, Problems problems) {
    String start = window.path("start").asText();
    if (!start.isEmpty() && !start.matches("([01]?[0-9]|2[0-3])(:[0-5][0-9]){1,2}")) {
      problems.invalid(
          path + ".start", start, "must be a time of day from 0:00 to 23:59, such as 22:30");
    }
    String duration = window.path("duration").asText();
    int seconds = Durations.parse(duration).orElse(0);
    if (!duration.isEmpty()
        && (seconds < 60 || seconds > MaintenanceCalendar.LONGEST_WINDOW.toSeconds())) {
      problems.invalid(
          path + ".duration",
          duration,
          "must be a duration from 1m to 7d, such as 90m, 4h or 1d12h");
    }
  }

  private static void checkExclusion(JsonNode freeze, String path, Problems problems) {
    Optional<OffsetDateTime> from = readTime(freeze.path("from"), path + ".from", problems);
    Optional<OffsetDateTime> to = readTime(freeze.path("to"), path + ".to", problems);
    if (from.isPresent() && to.isPresent() && !to.get().isAfter(from.get())) {
      problems.invalid(path + ".to", freeze.path("to"), "must be later than " + path + ".from");
    }
  }

  private static Optional<OffsetDateTime> readTime(JsonNode time, String path, Problems problems) {
    try {
      return Optional.ofNullable(time.textValue()).map(OffsetDateTime::parse);
    } catch (DateTimeParseException _) {
      problems.invalid(
          path, time, "must be a timestamp with a UTC offset, such as 2027-12-20T00:00:00Z");
      return Optional.empty();
    }
  }
}
