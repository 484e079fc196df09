package io.clusterapi.topology.variable;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * CEL's {@code 'text'.format([values])}, with a bounded precision. It knows {@code %s}, {@code %d},
 * {@code %f} with a precision, and {@code %%}.
 */
final class CelFormat {
  private static final String OVERLOAD = "string_format";
  private static final Pattern CLAUSE = Pattern.compile("%(\\.[0-9]{1,2}f|.?)");

  static final CelFunctionDecl DECLARATION =
      CelFunctionDecl.newFunctionDeclaration(
          "format",
          CelOverloadDecl.newMemberOverload(
              OVERLOAD, SimpleType.STRING, SimpleType.STRING, ListType.create(SimpleType.DYN)));
  static final CelFunctionBinding BINDING =
      CelFunctionBinding.from(OVERLOAD, String.class, List.class, CelFormat::format);

  private CelFormat() {}

  private static String format(String text, List<?> values) {
    Iterator<?> rest = values.iterator();
    return CLAUSE.matcher(text).replaceAll(clause -> Matcher.quoteReplacement(fill(clause, rest)));
  }

  private static String fill(MatchResult clause, Iterator<?> rest) {
    String verb = clause.group(1);
    if (verb.equals("%")) {
      return "%";
    }
    if (!rest.hasNext()) {
      throw new IllegalArgumentException("format has no value for " + clause.group());
    }
    Object value = rest.next();
    if (verb.equals("s") || (verb.equals("d") && value instanceof Number)) {
      return print(value);
    }
    if (verb.endsWith("f") && value instanceof Number number) {
      return String.format(Locale.ROOT, clause.group(), number.doubleValue());
    }
    throw new IllegalArgumentException(
        "the function format cannot print the given value with the format verb " + clause.group());
  }

  private static String print(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(CelFormat::print).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .map(field -> print(field.getKey()) + ": " + print(field.getValue()))
          .sorted()
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return String.valueOf(value);
  }
}
