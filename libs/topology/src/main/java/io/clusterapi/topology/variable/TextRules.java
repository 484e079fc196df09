package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.schema.TextRule;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Patterns as Go reads them, and the formats of Kubernetes. An unknown format allows any text. */
final class TextRules {
  private static final String LABEL = "[\\pL0-9]([-\\pL0-9]{0,61}[\\pL0-9])?";
  private static final Map<String, Predicate<String>> FORMATS =
      Map.of(
          "ipv4",
          text -> !text.contains(":") && Cidrs.valid(text + "/0"),
          "ipv6",
          text -> text.contains(":") && Cidrs.valid(text + "/0"),
          "cidr",
          Cidrs::valid,
          "uri",
          TextRules::isUri,
          "date",
          TextRules::isDate,
          "hostname",
          like(LABEL + "(\\." + LABEL + ")*"),
          "email",
          like("[^@]+@[^@\\s]+"),
          "uuid",
          like("(?i)[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}"),
          "mac",
          like("(?i)[0-9a-f]{2}([:-][0-9a-f]{2}){5,19}|[0-9a-f]{4}(\\.[0-9a-f]{4}){2,9}"),
          "duration",
          like("0|[-+]?([0-9.]+ *[nuµmshdw][a-z]* *)+"));

  private TextRules() {}

  static TextRule of(JsonNode schema) {
    Pattern pattern =
        schema.has("pattern") ? Pattern.compile(schema.get("pattern").asText()) : null;
    String format = schema.path("format").asText("");
    return text -> {
      if (pattern != null && !pattern.matcher(text).find()) {
        return Optional.of("must match '" + pattern + "'");
      }
      return FORMATS.getOrDefault(format, any -> true).test(text)
          ? Optional.empty()
          : Optional.of("must have the format " + format);
    };
  }

  private static Predicate<String> like(String expression) {
    Pattern pattern = Pattern.compile(expression);
    return text -> pattern.matcher(text).matches();
  }

  private static boolean isUri(String text) {
    try {
      return new URI(text).isAbsolute() || text.startsWith("/");
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static boolean isDate(String text) {
    try {
      return LocalDate.parse(text).getYear() >= 0;
    } catch (DateTimeParseException e) {
      return false;
    }
  }
}
