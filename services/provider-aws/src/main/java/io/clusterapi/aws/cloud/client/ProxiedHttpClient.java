package io.clusterapi.aws.cloud.client;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.http.outbound.Proxy;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.apache.ApacheHttpClient;
import software.amazon.awssdk.http.apache.ProxyConfiguration;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Like {@link ProxiedAsyncHttpClient}, for the calls with which the default credentials chain gets
 * its credentials: web identity, {@code aws sso login}, {@code aws login}. The chain creates its
 * own clients and finds this one through {@link Service}.
 */
public final class ProxiedHttpClient implements SdkHttpClient {
  private final HttpClients outbound;
  private final AttributeMap defaults;

  /** Clients by proxy; the empty key is for direct calls. */
  private final Map<Optional<Proxy>, SdkHttpClient> clients = new ConcurrentHashMap<>();

  ProxiedHttpClient(HttpClients outbound, AttributeMap defaults) {
    this.outbound = outbound;
    this.defaults = defaults;
  }

  /** Makes the SDK use this client by default. */
  public static void install() {
    System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), Service.class.getName());
  }

  /** The SDK instantiates this class by name. */
  public static final class Service implements SdkHttpService {
    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
      return new Builder();
    }
  }

  private static final class Builder implements SdkHttpClient.Builder<Builder> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      return new ProxiedHttpClient(OutboundSettings.current().withProxy(), defaults);
    }
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return clients
        .computeIfAbsent(outbound.proxyFor(request.httpRequest().getUri()), this::client)
        .prepareRequest(request);
  }

  private SdkHttpClient client(Optional<Proxy> proxy) {
    ProxyConfiguration.Builder configuration =
        ProxyConfiguration.builder()
            .useSystemPropertyValues(false)
            .useEnvironmentVariableValues(false);
    proxy
        .map(ProxiedHttpClient::httpOnly)
        .ifPresent(one -> {
          String host = one.host().contains(":") ? "[%s]".formatted(one.host()) : one.host();
          configuration.endpoint(URI.create("http://%s:%d".formatted(host, one.port())));
          if (!one.user().isEmpty()) {
            configuration
                .username(one.user())
                .password(one.password())
                .preemptiveBasicAuthenticationEnabled(true);
          }
        });
    ApacheHttpClient.Builder builder = ApacheHttpClient.builder();
    outbound.trustManagers().ifPresent(trust -> builder.tlsTrustManagersProvider(() -> trust));
    return builder.proxyConfiguration(configuration.build()).buildWithDefaults(defaults);
  }

  /** Refuses proxies that the SDK does not support. */
  static Proxy httpOnly(Proxy proxy) {
    if (proxy.type() != Proxy.Type.HTTP) {
      throw new IllegalArgumentException(
          "The provider's environment configures the proxy %s, but provider-aws supports only HTTP proxies"
              .formatted(proxy));
    }
    return proxy;
  }

  @Override
  public String clientName() {
    return "Apache";
  }

  @Override
  public void close() {
    clients.values().forEach(SdkHttpClient::close);
  }
}
