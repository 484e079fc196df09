package io.clusterapi.http.outbound;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One entry of NO_PROXY: targets that are called without a proxy. */
interface DirectTarget {
  Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");

  /** A name or an address with an optional port. An IPv6 address with a port is in brackets. */
  Pattern HOST = Pattern.compile("(?:\\[(?<v6>[^\\]]+)]|(?<name>[^:]+))(?::(?<port>\\d+))?");

  /**
   * @param host in lower case, without brackets
   */
  boolean matches(String host, int port);

  /** Reads an entry; empty when it is invalid, as Go ignores such entries. */
  static Optional<DirectTarget> parse(String text) {
    String entry = text.strip().toLowerCase(Locale.ROOT);
    if (entry.equals("*")) {
      return Optional.of((_, _) -> true);
    }
    Matcher range = RANGE.matcher(entry);
    if (range.matches()) {
      return address(range.group(1)).flatMap(base -> range(base, range.group(2)));
    }
    Optional<InetAddress> address = address(entry);
    if (address.isPresent()) {
      return address.map(DirectTarget::only);
    }
    Matcher host = HOST.matcher(entry);
    if (!host.matches()) {
      return Optional.empty();
    }
    String name = host.group("v6") == null ? host.group("name") : host.group("v6");
    String port = host.group("port");
    DirectTarget target = address(name).map(DirectTarget::only).orElseGet(() -> domain(name));
    return Optional.of(
        port == null
            ? target
            : (called, at) -> port.equals(String.valueOf(at)) && target.matches(called, at));
  }

  private static Optional<DirectTarget> range(InetAddress base, String length) {
    try {
      IpSubnetFilterRule rule =
          new IpSubnetFilterRule(base, Integer.parseInt(length), IpFilterRuleType.ACCEPT);
      return Optional.of((host, port) ->
          address(host)
              .filter(called -> rule.matches(new InetSocketAddress(called, port)))
              .isPresent());
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static DirectTarget only(InetAddress address) {
    return (host, _) -> address(host).filter(address::equals).isPresent();
  }

  private static DirectTarget domain(String name) {
    String start = name.startsWith("*.") ? name.substring(1) : name;
    boolean itself = !start.startsWith(".");
    String below = itself ? "." + start : start;
    return (host, _) ->
        address(host).isEmpty() && (host.endsWith(below) || (itself && host.equals(start)));
  }

  static boolean isThisMachine(String host) {
    return host.equals("localhost")
        || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  /** Reads an address. Names are not looked up and give nothing. */
  private static Optional<InetAddress> address(String text) {
    return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(text));
  }
}
