package io.clusterapi.workload.api;

import io.clusterapi.failure.Explained;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.netty.handler.proxy.ProxyConnectException;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proxy that a kubeconfig names. Tenants write kubeconfigs, so the operator must allow it. No
 * message quotes the URL, which may hold a password.
 */
final class WorkloadProxy {
  private static final String SETTING = "capi.workload.allowed-proxies";
  private static final String FORM = "http://HOST:PORT or socks5://HOST:PORT";

  /** Netty gives the proxy's answer only in words. The rest of them is the proxy's own text. */
  private static final Pattern STATUS = Pattern.compile(", status: (\\d{3}|[A-Z_]{1,30})");

  private static final Pattern LOGIN =
      Pattern.compile(", (status: 40[17]|authStatus|unexpected authMethod)");

  private final URI url;
  private final boolean socks;

  private WorkloadProxy(URI url) {
    this.url = url;
    this.socks = !url.getScheme().equalsIgnoreCase("http");
  }

  /** Checks an entry of the setting, and returns it in the form of {@link #toString}. */
  static String normalize(String entry) {
    return parse(entry.strip())
        .filter(proxy -> proxy.url.getUserInfo() == null)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ("%s: write each entry as %s; proxy credentials belong in the cluster's"
                        + " kubeconfig")
                    .formatted(SETTING, FORM)))
        .toString();
  }

  /**
   * @param server the URL of the API server
   * @throws WorkloadException if the proxy is not allowed, or cannot lead to that server
   */
  static WorkloadProxy require(String proxyUrl, String server, List<String> allowed) {
    WorkloadProxy proxy =
        parse(proxyUrl)
            .orElseThrow(() ->
                refusal(
                    "is not of the form "
                        + FORM
                        + "; correct it, and percent-encode any user name and password"));
    if (!allowed.contains(proxy.toString())) {
      throw refusal(
          "specifies the proxy %s, which is not allowed; ask the operator to add it to %s"
              .formatted(proxy, SETTING));
    }
    if (!server.matches("(?i)https://.*")) {
      throw refusal(
          "cannot be used with an unencrypted server address, which would expose the credentials"
              + " to the proxy; use https in cluster.server");
    }
    if (proxy.socks && server.contains("://[")) {
      throw refusal(
          "cannot reach an IPv6 address by SOCKS; use a name in cluster.server, or an HTTP proxy");
    }
    return proxy;
  }

  private static Optional<WorkloadProxy> parse(String text) {
    try {
      // After an unencoded "/", "?" or "#" in a login, a part of the login would pass for the host.
      return Optional.of(new URI(text))
          .filter(url ->
              text.matches("(?i)(http|socks5h?)://[^/?#]+/?")
                  && url.getHost() != null
                  && url.getPort() <= 65535)
          .map(WorkloadProxy::new);
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  private static WorkloadException refusal(String problem) {
    return new WorkloadException(
        Problem.OTHER, "cluster.proxy-url in the workload cluster's kubeconfig " + problem);
  }

  ProxyOptions toVertx() {
    ProxyOptions options =
        new ProxyOptions()
            .setType(socks ? ProxyType.SOCKS5 : ProxyType.HTTP)
            .setHost(url.getHost())
            .setPort(port());
    if (url.getUserInfo() == null) {
      return options;
    }
    String[] login = url.getUserInfo().split(":", 2);
    return options.setUsername(login[0]).setPassword(login.length < 2 ? "" : login[1]);
  }

  /** Names the proxy in a failure to connect, unless the API server has caused it. */
  Throwable explain(Throwable failure) {
    if (failure instanceof ProxyConnectException) {
      return new Failure(
          "the proxy " + this + " " + describeAnswer(String.valueOf(failure.getMessage())));
    }
    return failure instanceof SocketException || failure instanceof UnknownHostException
        ? new Failure("the proxy " + this + " cannot be reached" + PlainWords.inBrackets(failure))
        : failure;
  }

  private static String describeAnswer(String message) {
    if (LOGIN.matcher(message).find()) {
      return "rejects the credentials; correct them in the kubeconfig's cluster.proxy-url";
    }
    Matcher status = STATUS.matcher(message);
    return (status.find() ? "answered " + status.group(1) : "opened no tunnel")
        + "; check that the proxy allows and can reach the API server's host and port";
  }

  private int port() {
    int usual = socks ? 1080 : 80;
    return url.getPort() < 0 ? usual : url.getPort();
  }

  /** The address without the login. */
  @Override
  public String toString() {
    return (socks ? "socks5://" : "http://")
        + url.getHost().toLowerCase(Locale.ROOT)
        + ":"
        + port();
  }

  private static final class Failure extends IOException implements Explained {
    private static final long serialVersionUID = 1L;

    Failure(String message) {
      super(message);
    }

    @Override
    public String plainWords() {
      return getMessage();
    }
  }
}
