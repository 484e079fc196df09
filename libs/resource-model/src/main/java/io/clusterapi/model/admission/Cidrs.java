package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** Address ranges in CIDR notation. */
public final class Cidrs {
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");
  private static final Pattern PREFIX_LENGTH = Pattern.compile("0|[1-9][0-9]{0,2}");

  private Cidrs() {}

  /** Whether the text is an IPv4 or IPv6 range. Host bits may be set, as upstream allows. */
  public static boolean valid(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || !PREFIX_LENGTH.matcher(text.substring(slash + 1)).matches()) {
      return false;
    }
    int length = Integer.parseInt(text.substring(slash + 1));
    String address = text.substring(0, slash);
    if (IPV4.matcher(address).matches()) {
      return length <= 32;
    }
    return length <= 128 && ipv6(address);
  }

  public static void check(JsonNode value, String path, Problems problems) {
    if (value.isTextual() && !value.asText().isEmpty() && !valid(value.asText())) {
      problems.invalid(
          path, value, "must be a range in CIDR notation, such as 10.0.0.0/16 or fd00::/48");
    }
  }

  public static void checkAll(JsonNode values, String path, Problems problems) {
    for (int i = 0; i < values.size(); i++) {
      if (!valid(values.get(i).asText())) {
        problems.invalid(
            path + "[" + i + "]",
            values.get(i),
            "must be a range in CIDR notation, such as 10.0.0.0/16 or fd00::/48");
      }
    }
  }

  /** Whether a valid range lies within another. */
  public static boolean contains(String network, String range) {
    byte[] outer = bytes(network);
    byte[] inner = bytes(range);
    int hostBits = Math.max(0, outer.length * 8 - length(network));
    return outer.length == inner.length
        && length(network) <= length(range)
        && new BigInteger(1, outer).xor(new BigInteger(1, inner)).bitLength() <= hostBits;
  }

  /** The prefix length of a valid range. */
  public static int length(String range) {
    return Integer.parseInt(range.substring(range.indexOf('/') + 1));
  }

  /** The address of a valid range. */
  public static byte[] bytes(String range) {
    try {
      // The range is valid, so this call looks nothing up.
      return InetAddress.getByName(range.substring(0, range.indexOf('/'))).getAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(range + " is not a CIDR range", e);
    }
  }

  private static boolean ipv6(String address) {
    if (!IPV6.matcher(address).matches()) {
      return false;
    }
    try {
      // The pattern excludes host names, so this call looks nothing up.
      InetAddress.getByName(address);
      return true;
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
