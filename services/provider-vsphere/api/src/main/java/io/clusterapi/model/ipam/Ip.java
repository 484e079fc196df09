package io.clusterapi.model.ipam;

import io.clusterapi.model.admission.Cidrs;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An IPv4 or IPv6 address as a number.
 *
 * @param bits 32 or 128
 */
public record Ip(BigInteger value, int bits) {
  /** Empty for a text that is no address. An IPv4 address in the notation of IPv6 is none. */
  public static Optional<Ip> parse(String text) {
    boolean ipv6 = text != null && text.contains(":");
    if (text == null || (ipv6 && text.contains(".")) || !Cidrs.valid(text + "/0")) {
      return Optional.empty();
    }
    try {
      // The text is a literal, so this call looks nothing up.
      byte[] bytes = InetAddress.getByName(text).getAddress();
      return Optional.of(new Ip(new BigInteger(1, bytes), bytes.length * Byte.SIZE))
          .filter(ip -> ip.isIpv6() == ipv6);
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  public boolean isIpv6() {
    return bits == 128;
  }

  /** The canonical text, for IPv6 that of RFC 5952. */
  @Override
  public String toString() {
    if (!isIpv6()) {
      return groups(8, 10, ".");
    }
    String text = ":" + groups(16, 16, ":") + ":";
    for (int zeros = 8; zeros > 1; zeros--) {
      String run = ":0".repeat(zeros) + ":";
      int at = text.indexOf(run);
      if (at >= 0) {
        String before = text.substring(0, at);
        String after = text.substring(at + run.length());
        return before.replaceFirst("^:", "") + "::" + after.replaceFirst(":$", "");
      }
    }
    return text.substring(1, text.length() - 1);
  }

  private String groups(int size, int radix, String separator) {
    return IntStream.rangeClosed(1, bits / size)
        .map(group -> value.shiftRight(bits - group * size).intValue() & ((1 << size) - 1))
        .mapToObj(group -> Integer.toString(group, radix))
        .collect(Collectors.joining(separator));
  }
}
