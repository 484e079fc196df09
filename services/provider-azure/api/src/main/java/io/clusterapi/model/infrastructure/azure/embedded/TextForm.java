package io.clusterapi.model.infrastructure.azure.embedded;

import io.clusterapi.model.admission.Cidrs;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.schema.TextRule;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The forms of text in a {@link FieldTable}. Names and IDs go into the paths of requests, so they
 * admit no character that has a meaning in a URL, and no segment that ends in a dot.
 */
final class TextForm {
  private static final int LONGEST = 1024;
  private static final String SEGMENT = "[-\\w.()]{0,259}[-\\w()]";
  private static final String ENDS = ", and begin and end with a letter or digit";

  private static final Map<String, TextRule> FORMS =
      Map.ofEntries(
          Map.entry("text", _ -> Optional.empty()),
          Map.entry("object-name", Names::dnsSubdomain),
          form(
              "arm-id",
              "(?i)/subscriptions/%s/resourceGroups/%1$s(/%1$s/%1$s){0,8}".formatted(SEGMENT),
              "be an Azure resource ID such as /subscriptions/ID/resourceGroups/NAME; the names in the"
                  + " ID may have only letters, digits, hyphens, underscores, dots and parentheses"),
          form(
              "group-name",
              "[-\\w.()]{0,89}[-\\w()]",
              "have at most 90 characters (letters, digits, hyphens, underscores, dots and"
                  + " parentheses), and not end with a dot"),
          form(
              "network-name",
              "\\p{Alnum}[-\\w.]{0,62}\\w",
              "have 2 to 64 characters (letters, digits, hyphens, underscores and dots)" + ENDS),
          form(
              "subnet-name",
              "\\p{Alnum}([-\\w.]{0,78}\\w)?",
              "have at most 80 characters (letters, digits, hyphens, underscores and dots)" + ENDS),
          form(
              "cluster-name",
              "\\p{Alnum}([-\\w]{0,61}\\p{Alnum})?",
              "have at most 63 characters (letters, digits, hyphens and underscores)" + ENDS),
          form(
              "dns-prefix",
              "\\p{Alnum}([-\\p{Alnum}]{0,52}\\p{Alnum})?",
              "have at most 54 characters (letters, digits and hyphens)" + ENDS),
          form(
              "pool-name",
              "[a-z][a-z0-9]{0,11}",
              "have at most 12 lower case letters and digits, and begin with a letter"),
          form(
              "user-name",
              "[A-Za-z][-\\w]*",
              "have only letters, digits, hyphens and underscores, and begin with a letter"),
          form(
              "secret-key",
              "[-\\w][-\\w.]{0,252}",
              "have only letters, digits, hyphens, underscores and dots, and not begin with a dot"),
          form(
              "region",
              "[A-Za-z][A-Za-z0-9]{0,63}",
              "be the short name of a region, such as westeurope"),
          form("version", "\\d{1,4}(\\.\\d{1,4}){1,2}", "be a version without v, such as 1.33.2"),
          form("surge", "\\d{1,4}%?", "be a number or a percentage, such as 33%"),
          form(
              "taint",
              "[-\\w./]+(=[-\\w.]*)?:(NoSchedule|PreferNoSchedule|NoExecute)",
              "have the form key=value:effect, where effect is NoSchedule, PreferNoSchedule or NoExecute"),
          form(
              "proxy",
              "https?://[^@\\s]+",
              "be an http or https URL without a user name or password"),
          form("time-of-day", "([01]\\d|2[0-3]):[0-5]\\d", "be a time of day, such as 02:30"),
          form("offset", "[-+][01]\\d:[0-5]\\d", "be an offset from UTC, such as +01:00"),
          form("date", parsedBy(LocalDate::parse), "be a date, such as 2030-12-24"),
          form(
              "instant",
              parsedBy(OffsetDateTime::parse),
              "be a time, such as 2030-12-24T18:00:00Z"),
          form("cidr", Cidrs::valid, "be a range in CIDR notation, such as 10.0.0.0/16"),
          form("ipv4-cidr", TextForm::isIpv4Range, "be an IPv4 range, such as 10.0.0.0/16"),
          form("ipv4", text -> isIpv4Range(text + "/32"), "be an IPv4 address, such as 10.0.0.10"));

  private TextForm() {}

  static TextRule named(String name) {
    return Optional.ofNullable(FORMS.get(name))
        .orElseThrow(() -> new IllegalStateException("a table has the unknown type " + name));
  }

  private static Map.Entry<String, TextRule> form(String name, String pattern, String rule) {
    return form(name, Pattern.compile(pattern).asMatchPredicate(), rule);
  }

  private static Map.Entry<String, TextRule> form(
      String name, Predicate<String> fits, String rule) {
    return Map.entry(
        name,
        text ->
            text.length() <= LONGEST && fits.test(text)
                ? Optional.empty()
                : Optional.of("must " + rule));
  }

  private static boolean isIpv4Range(String text) {
    return !text.contains(":") && Cidrs.valid(text);
  }

  private static Predicate<String> parsedBy(Function<String, ?> parser) {
    return text -> {
      try {
        return parser.apply(text) != null;
      } catch (DateTimeParseException _) {
        return false;
      }
    };
  }
}
