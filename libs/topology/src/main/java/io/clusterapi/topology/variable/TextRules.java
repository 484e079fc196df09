package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.schema.TextRule;
import io.clusterapi.topology.limit.BoundedPattern;
import io.clusterapi.topology.limit.Budget;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks texts against Go's regular expressions and the formats of Kubernetes. An unknown format
 * allows any text.
 */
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
          matching(LABEL + "(\\." + LABEL + ")*"),
          "email",
          matching("[^@]+@[^@\\s]+"),
          "uuid",
          matching("(?i)[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}"),
          "mac",
          matching("(?i)[0-9a-f]{2}([:-][0-9a-f]{2}){5,19}|[0-9a-f]{4}(\\.[0-9a-f]{4}){2,9}"),
          "duration",
          matching("0|[-+]?([0-9.]+ *[nuµmshdw][a-z]* *)+"));

  private TextRules() {}

  static TextRule of(JsonNode schema, Budget budget) {
    String expression = schema.path("pattern").asText("");
    BoundedPattern pattern =
        expression.isEmpty() ? null : BoundedPattern.compile(expression, budget);
    String format = schema.path("format").asText("");
    return text -> {
      if (pattern != null && !pattern.matcher(text).find()) {
        return Optional.of("must match '" + expression + "'");
      }
      budget.spend(FORMATS.containsKey(format) ? (long) Budget.STEP * text.length() : 0);
      return FORMATS.getOrDefault(format, _ -> true).test(text)
          ? Optional.empty()
          : Optional.of("must have the format " + format);
    };
  }

  private static Predicate<String> matching(String expression) {
    Pattern pattern = Pattern.compile(expression);
    return text -> pattern.matcher(text).matches();
  }

  private static boolean isUri(String text) {
    try {
      return new URI(text).isAbsolute() || text.startsWith("/");
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private static boolean isDate(String text) {
    try {
      return LocalDate.parse(text).getYear() >= 0;
    } catch (DateTimeParseException _) {
      return false;
    }
  }
}
