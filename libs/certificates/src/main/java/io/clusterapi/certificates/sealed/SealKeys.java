package io.clusterapi.certificates.sealed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The keys of sealed files. The first encrypts, and all decrypt. */
public final class SealKeys {
  static final int KEY_BYTES = 32;
  private static final int ID_BYTES = 8;
  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");

  private final Map<String, byte[]> byId;

  private SealKeys(Map<String, byte[]> byId) {
    this.byId = byId;
  }

  /** Reads one key a line, each 32 bytes in base64. */
  public static SealKeys parse(String text) throws SealException {
    Map<String, byte[]> byId = new LinkedHashMap<>();
    String[] lines = text.strip().split("\\s+");
    for (int i = 0; i < lines.length; i++) {
      if (!KEY.matcher(lines[i]).matches()) {
        throw SealException.wrongKey(
            "key "
                + (i + 1)
                + " is not 32 bytes in base64; generate one with openssl rand -base64 32");
      }
      byte[] key = Base64.getDecoder().decode(lines[i]);
      byId.put(id(key), key);
    }
    return new SealKeys(byId);
  }

  /** The IDs of the well-formed keys in a text, whatever else it contains. */
  public static List<String> findIds(String text) {
    return KEY.matcher(text)
        .results()
        .map(key -> id(Base64.getDecoder().decode(key.group())))
        .toList();
  }

  /** The IDs of the keys, in their order. */
  public List<String> ids() {
    return List.copyOf(byId.keySet());
  }

  String firstId() {
    return byId.keySet().iterator().next();
  }

  byte[] get(String id) throws SealException {
    if (!byId.containsKey(id)) {
      throw SealException.wrongKey(
          "this file was not encrypted with any of the configured keys; add the key that encrypted"
              + " it, which was the first configured key when the file was written");
    }
    return byId.get(id);
  }

  /** Names a key without telling anything about it. */
  public static String id(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return HexFormat.of().formatHex(mac.doFinal("key id".getBytes(UTF_8)), 0, ID_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has HMAC-SHA256", e);
    }
  }
}
