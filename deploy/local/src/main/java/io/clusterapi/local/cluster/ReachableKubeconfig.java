package io.clusterapi.local.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Hashtable;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Makes a kubeconfig usable on a machine that does not use the cloud's DNS: the server's address
 * replaces its name, which stays for checking the certificate. Only the user's copy is changed.
 */
public final class ReachableKubeconfig {
  private static final Pattern SERVER =
      Pattern.compile("(?m)^(\\s*)server: \"?https://([^:/\"\\s]+):(\\d+)\"?\\s*$");

  private ReachableKubeconfig() {}

  /**
   * @param dns address of a simulated cloud's DNS server over UDP, {@code address:port}
   */
  public static String of(String kubeconfig, String dns) {
    return of(kubeconfig, host -> resolves(host) ? Optional.empty() : ask(dns, host));
  }

  /**
   * @param address returns the address that replaces a host name; empty to keep the name
   */
  static String of(String kubeconfig, Function<String, Optional<String>> address) {
    Matcher server = SERVER.matcher(kubeconfig);
    if (!server.find()) {
      return kubeconfig;
    }
    String host = server.group(2);
    return address
        .apply(host)
        .map(found ->
            new StringBuilder(kubeconfig)
                .replace(
                    server.start(),
                    server.end(),
                    "%sserver: https://%s:%s%n%stls-server-name: %s"
                        .formatted(server.group(1), found, server.group(3), server.group(1), host))
                .toString())
        .orElse(kubeconfig);
  }

  /** The host of the kubeconfig's server. */
  static Optional<String> host(String kubeconfig) {
    Matcher server = SERVER.matcher(kubeconfig);
    return server.find() ? Optional.of(server.group(2)) : Optional.empty();
  }

  private static boolean resolves(String host) {
    try {
      return InetAddress.getByName(host) != null;
    } catch (UnknownHostException _) {
      return false;
    }
  }

  @SuppressWarnings("BanJNDI") // Queries a name server for an address and deserializes nothing.
  private static Optional<String> ask(String dns, String host) {
    Hashtable<String, String> settings = new Hashtable<>();
    settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    settings.put(Context.PROVIDER_URL, "dns://" + dns);
    settings.put("com.sun.jndi.dns.timeout.initial", "2000");
    settings.put("com.sun.jndi.dns.timeout.retries", "2");
    try {
      InitialDirContext context = new InitialDirContext(settings);
      try {
        Attribute found = context.getAttributes(host, new String[] {"A"}).get("A");
        return found == null ? Optional.empty() : Optional.of(found.get().toString());
      } finally {
        context.close();
      }
    } catch (NamingException _) {
      // The unchanged kubeconfig works wherever the cloud's DNS is used.
      return Optional.empty();
    }
  }
}
