package io.clusterapi.model.ignition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/** Translates references to content that Ignition fetches. */
final class Sources {
  private static final Set<String> SCHEMES = Set.of("http", "https", "s3", "tftp", "data");

  private Sources() {}

  /** Copies the URL under the key, and its checksum. */
  static void copy(Section source, String key, ObjectNode target, boolean version3) {
    target.put(
        "source",
        source.required(
            key,
            url -> isFetched(url, version3),
            "must be a URL with the scheme http, https, s3, tftp or data"));
    source.within(
        "verification",
        verification -> verification.within("hash", hash -> copyHash(hash, target)));
  }

  private static boolean isFetched(String url, boolean version3) {
    try {
      String scheme = String.valueOf(new URI(url).getScheme());
      return SCHEMES.contains(scheme) || (!version3 && scheme.equals("oem"));
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private static void copyHash(Section hash, ObjectNode target) {
    String function = hash.required("function", "sha512"::equals, "must be sha512");
    String sum =
        hash.required(
            "sum", text -> text.matches("\\p{XDigit}{128}"), "must have 128 hexadecimal digits");
    target.putObject("verification").put("hash", function + "-" + sum);
  }
}
