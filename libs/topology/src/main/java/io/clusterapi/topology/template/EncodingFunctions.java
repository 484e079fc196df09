package io.clusterapi.topology.template;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.clusterapi.model.Mapper;
import io.clusterapi.topology.limit.Budget;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.zip.Adler32;

/** JSON, base64, escapes and checksums. */
final class EncodingFunctions {
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Z}]");

  private EncodingFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.add("toJson mustToJson", 1, 1, args -> escapeHtml(toJson(args, false)));
    functions.add("toRawJson mustToRawJson", 1, 1, args -> toJson(args, false));
    functions.add("toPrettyJson mustToPrettyJson", 1, 1, args -> escapeHtml(toJson(args, true)));
    functions.add("html", 0, -1, args -> escape(args, EncodingFunctions::forHtml));
    functions.add("js", 0, -1, args -> escape(args, EncodingFunctions::forJavaScript));
    functions.add(
        "urlquery",
        0,
        -1,
        args ->
            URLEncoder.encode(TextFunctions.print(args.values()), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~"));
    functions.add("fromJson mustFromJson", 1, 1, EncodingFunctions::fromJson);
    functions.add("b64enc", 1, 1, args -> Base64.getEncoder().encodeToString(bytes(args)));
    functions.add("b64dec", 1, 1, EncodingFunctions::decodeBase64);
    functions.add("sha1sum", 1, 1, args -> digest("SHA-1", args));
    functions.add("sha256sum", 1, 1, args -> digest("SHA-256", args));
    functions.add("sha512sum", 1, 1, args -> digest("SHA-512", args));
    functions.add(
        "adler32sum",
        1,
        1,
        args -> {
          Adler32 sum = new Adler32();
          sum.update(bytes(args));
          return Long.toString(sum.getValue());
        });
  }

  private static String escape(Arguments args, IntFunction<String> character) {
    StringBuilder escaped = new StringBuilder();
    TextFunctions.print(args.values())
        .codePoints()
        .forEach(code -> Budget.requireSize(escaped.append(character.apply(code)).length()));
    return escaped.toString();
  }

  private static String forHtml(int code) {
    return switch (code) {
      case 0 -> "\uFFFD";
      case '"', '\'' -> "&#" + code + ";";
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      default -> Character.toString(code);
    };
  }

  private static String forJavaScript(int code) {
    String text = Character.toString(code);
    if ("\\'\"".contains(text)) {
      return "\\" + text;
    }
    if (code < ' '
        || "<>&=".contains(text)
        || (code > 127 && UNPRINTABLE.matcher(text).matches())) {
      String digits = Integer.toHexString(code).toUpperCase(Locale.ROOT);
      return "\\u" + "0".repeat(Math.max(0, 4 - digits.length())) + digits;
    }
    return text;
  }

  private static byte[] bytes(Arguments args) {
    return args.text(0).getBytes(StandardCharsets.UTF_8);
  }

  private static String escapeHtml(String json) {
    return json.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
  }

  private static DefaultPrettyPrinter prettyPrinter() {
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    return new DefaultPrettyPrinter(
            Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator(""))
        .withArrayIndenter(lines)
        .withObjectIndenter(lines);
  }

  private static String toJson(Arguments args, boolean pretty) {
    try {
      return pretty
          ? Mapper.json().writer(prettyPrinter()).writeValueAsString(Values.tree(args.any(0)))
          : Mapper.json().writeValueAsString(Values.tree(args.any(0)));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write a JSON tree", e);
    }
  }

  private static Object fromJson(Arguments args) {
    // Values need several times the memory of their text.
    Budget.requireSize(4L * args.text(0).length());
    try {
      return Values.of(Mapper.json().readTree(args.text(0)));
    } catch (JsonProcessingException _) {
      // The parser's message quotes the text, which may be secret.
      throw args.failure("expects JSON");
    }
  }

  private static Object decodeBase64(Arguments args) {
    try {
      return new String(Base64.getDecoder().decode(args.text(0)), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw args.failure("expects base64");
    }
  }

  private static Object digest(String algorithm, Arguments args) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes(args)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has " + algorithm, e);
    }
  }
}
