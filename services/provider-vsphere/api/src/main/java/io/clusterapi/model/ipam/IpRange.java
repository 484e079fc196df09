package io.clusterapi.model.ipam;

import java.math.BigInteger;
import java.util.Optional;

/** Consecutive addresses of one family, with both ends. */
public record IpRange(BigInteger first, BigInteger last, int bits) {
  /** Reads an address, {@code first-last} or CIDR notation; empty for another text. */
  public static Optional<IpRange> parse(String text) {
    String[] cidr = text.split("/", -1);
    if (cidr.length == 2 && cidr[1].matches("[0-9]{1,3}")) {
      int prefix = Integer.parseInt(cidr[1]);
      return Ip.parse(cidr[0]).filter(ip -> prefix <= ip.bits()).map(ip -> network(ip, prefix));
    }
    String[] ends = text.split("-", 2);
    return Ip.parse(ends[0])
        .flatMap(first ->
            Ip.parse(ends[ends.length - 1])
                .filter(last ->
                    last.bits() == first.bits() && last.value().compareTo(first.value()) >= 0)
                .map(last -> new IpRange(first.value(), last.value(), first.bits())));
  }

  public static IpRange of(Ip ip) {
    return new IpRange(ip.value(), ip.value(), ip.bits());
  }

  /** The network to which the address belongs. */
  public static IpRange network(Ip ip, int prefix) {
    BigInteger hosts = BigInteger.ONE.shiftLeft(ip.bits() - prefix).subtract(BigInteger.ONE);
    return new IpRange(ip.value().andNot(hosts), ip.value().or(hosts), ip.bits());
  }

  public Ip firstAddress() {
    return new Ip(first, bits);
  }

  public BigInteger size() {
    return last.subtract(first).add(BigInteger.ONE);
  }

  public boolean contains(IpRange other) {
    return bits == other.bits
        && first.compareTo(other.first) <= 0
        && last.compareTo(other.last) >= 0;
  }
}
