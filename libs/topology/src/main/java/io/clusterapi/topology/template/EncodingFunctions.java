package io.clusterapi.topology.template;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.clusterapi.model.Mapper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.Adler32;

/** JSON, base64 and checksums. */
final class EncodingFunctions {
  private EncodingFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("toJson mustToJson", 1, 1, a -> escaped(json(a, false)));
    all.add("toRawJson mustToRawJson", 1, 1, a -> json(a, false));
    all.add("toPrettyJson mustToPrettyJson", 1, 1, a -> escaped(json(a, true)));
    all.add(
        "urlquery",
        1,
        1,
        a ->
            URLEncoder.encode(Values.text(a.any(0)), StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~"));
    all.add("fromJson mustFromJson", 1, 1, EncodingFunctions::read);
    all.add("b64enc", 1, 1, a -> Base64.getEncoder().encodeToString(bytes(a)));
    all.add("b64dec", 1, 1, EncodingFunctions::decoded);
    all.add("sha1sum", 1, 1, a -> digest("SHA-1", a));
    all.add("sha256sum", 1, 1, a -> digest("SHA-256", a));
    all.add("sha512sum", 1, 1, a -> digest("SHA-512", a));
    all.add(
        "adler32sum",
        1,
        1,
        a -> {
          Adler32 sum = new Adler32();
          sum.update(bytes(a));
          return Long.toString(sum.getValue());
        });
  }

  private static byte[] bytes(Arguments a) {
    return a.text(0).getBytes(StandardCharsets.UTF_8);
  }

  private static String escaped(String json) {
    return json.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
  }

  private static DefaultPrettyPrinter indented() {
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    return new DefaultPrettyPrinter(
            Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator(""))
        .withArrayIndenter(lines)
        .withObjectIndenter(lines);
  }

  private static String json(Arguments a, boolean pretty) {
    try {
      return pretty
          ? Mapper.json().writer(indented()).writeValueAsString(Values.tree(a.any(0)))
          : Mapper.json().writeValueAsString(Values.tree(a.any(0)));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree is always written", e);
    }
  }

  private static Object read(Arguments a) {
    try {
      return Values.of(Mapper.json().readTree(a.text(0)));
    } catch (JsonProcessingException e) {
      // The parser's message quotes the text, which may be secret.
      throw a.failure("wants JSON");
    }
  }

  private static Object decoded(Arguments a) {
    try {
      return new String(Base64.getDecoder().decode(a.text(0)), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw a.failure("wants base64");
    }
  }

  private static Object digest(String algorithm, Arguments a) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes(a)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has " + algorithm, e);
    }
  }
}
