package io.clusterapi.clusterctl;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.certificates.Tls;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.IOException;
import java.net.CookieHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Sets fabric8's client up from a kubeconfig alone. It reads no variables, follows no redirects,
 * repeats no requests, and trusts only the kubeconfig's authority.
 */
final class ClientFactory extends JdkHttpClientFactory {
  static final int REQUEST_SECONDS = 60;

  // It includes the TLS handshake, which takes a new JVM on a busy machine many seconds.
  private static final int CONNECT_SECONDS = 30;

  private final Kubeconfig kubeconfig;
  private final Credential credential;
  private final Optional<String> serverName;
  private final Consumer<String> warnings;

  private ClientFactory(
      Kubeconfig kubeconfig,
      Credential credential,
      Optional<String> serverName,
      Consumer<String> warnings) {
    this.kubeconfig = kubeconfig;
    this.credential = credential;
    this.serverName = serverName;
    this.warnings = warnings;
  }

  static KubernetesClient connect(
      Kubeconfig kubeconfig, Credential credential, Consumer<String> warnings) {
    ServerAddress address = ServerAddress.choose(kubeconfig);
    Config config = Config.empty();
    config.setMasterUrl(address.url().toString());
    config.setUserAgent("clusterctl");
    config.setRequestTimeout(REQUEST_SECONDS * 1000);
    config.setRequestRetryBackoffLimit(0);
    credential.token().ifPresent(config::setOauthToken);
    kubeconfig.impersonation().ifPresent(user -> user.applyTo(config));
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientFactory(
            new ClientFactory(kubeconfig, credential, address.serverName(), warnings))
        .build();
  }

  @Override
  public HttpClient.Builder newBuilder(Config config) {
    HttpClient.Builder builder = newBuilder();
    builder.connectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS).tag(config.getRequestConfig());
    HttpClientUtils.createApplicableInterceptors(config, this)
        .forEach(builder::addOrReplaceInterceptor);
    kubeconfig
        .proxy()
        .ifPresent(
            proxy -> builder.proxyAddress(new InetSocketAddress(proxy.getHost(), proxy.getPort())));
    if (!kubeconfig.server().getScheme().equals("https")) {
      return builder.preferHttp11();
    }
    try {
      return builder.sslContext(keyManagers(), trustManagers());
    } catch (PkiException | GeneralSecurityException | IOException e) {
      throw new Failure(
          "The certificates of the kubeconfig %s cannot be used: %s."
              .formatted(kubeconfig.file(), e.getMessage()),
          "Create a new kubeconfig. For the local stack, run ./capi kubeconfig.");
    }
  }

  @Override
  protected void additionalConfig(java.net.http.HttpClient.Builder builder) {
    builder.cookieHandler(new WarningReader(warnings));
    serverName.map(ClientFactory::askFor).ifPresent(builder::sslParameters);
  }

  private KeyManager[] keyManagers() {
    return credential.hasCertificate()
        ? Tls.keyManagers(credential.certificate().orElseThrow(), credential.key().orElseThrow())
        : null;
  }

  /** Null for the JDK's own authorities. */
  private TrustManager[] trustManagers() throws GeneralSecurityException, IOException {
    if (kubeconfig.insecure()) {
      return SSLUtils.trustManagers(null, null, true, null, null);
    }
    return kubeconfig
        .certificateAuthority()
        .map(pem -> new TrustManager[] {Tls.trustManager(Pem.certificates(pem))})
        .orElse(null);
  }

  /** Java checks the certificate against the name that the client has asked for. */
  private static SSLParameters askFor(String name) {
    SSLParameters parameters = new SSLParameters();
    try {
      parameters.setServerNames(List.of(new SNIHostName(name)));
    } catch (IllegalArgumentException _) {
      throw new Failure(
          "tls-server-name in the kubeconfig is \"" + name + "\", which is not a valid host name.",
          "Correct the file.");
    }
    return parameters;
  }

  /**
   * Passes the API's warnings on, and keeps no cookies. A cookie handler sees the headers before
   * the call returns; fabric8's interceptors may see them after the command has ended.
   */
  private static final class WarningReader extends CookieHandler {
    private static final Pattern WARNING = Pattern.compile("299 \\S+ \"((?:[^\"\\\\]|\\\\.)*+)\"");

    private final Consumer<String> warnings;

    WarningReader(Consumer<String> warnings) {
      this.warnings = warnings;
    }

    @Override
    public Map<String, List<String>> get(URI uri, Map<String, List<String>> headers) {
      return Map.of();
    }

    @Override
    public void put(URI uri, Map<String, List<String>> headers) {
      headers.getOrDefault("warning", List.of()).stream()
          .flatMap(header -> WARNING.matcher(header).results())
          .map(match -> match.group(1).replace("\\\"", "\"").replace("\\\\", "\\"))
          .forEach(warnings);
    }
  }
}
