package io.clusterapi.aws.cloud.client;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.Proxy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.http.async.AsyncExecuteRequest;
import software.amazon.awssdk.http.async.SdkAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.NettyNioAsyncHttpClient;
import software.amazon.awssdk.http.nio.netty.ProxyConfiguration;
import software.amazon.awssdk.http.nio.netty.SdkEventLoopGroup;

/**
 * Sends calls to AWS through the proxy that the environment names for their address. The SDK alone
 * uses HTTP_PROXY for https addresses too, and ignores domains and ranges in NO_PROXY.
 */
final class ProxiedAsyncHttpClient implements SdkAsyncHttpClient {
  private final HttpClients outbound;

  /** Shared, because the SDK's own event loops take 2 s to close. */
  private final EventLoopGroup eventLoops = new NioEventLoopGroup(2);

  /** Clients by proxy; the empty key is for direct calls. */
  private final Map<Optional<Proxy>, SdkAsyncHttpClient> clients = new ConcurrentHashMap<>();

  ProxiedAsyncHttpClient(HttpClients outbound) {
    this.outbound = outbound;
  }

  @Override
  public CompletableFuture<Void> execute(AsyncExecuteRequest request) {
    return clients
        .computeIfAbsent(outbound.proxyFor(request.request().getUri()), this::client)
        .execute(withoutContinue(request));
  }

  /**
   * Sends a body at once, without S3's unsigned header {@code Expect: 100-continue}. Bodies are
   * small, and the SDK takes a second interim answer, which HTTP allows, for the final one.
   */
  private static AsyncExecuteRequest withoutContinue(AsyncExecuteRequest call) {
    if (call.request().firstMatchingHeader("Expect").isEmpty()) {
      return call;
    }
    return AsyncExecuteRequest.builder()
        .request(call.request().toBuilder().removeHeader("Expect").build())
        .requestContentPublisher(call.requestContentPublisher())
        .responseHandler(call.responseHandler())
        .metricCollector(call.metricCollector().orElse(null))
        .fullDuplex(call.fullDuplex())
        .httpExecutionAttributes(call.httpExecutionAttributes())
        .build();
  }

  private SdkAsyncHttpClient client(Optional<Proxy> proxy) {
    NettyNioAsyncHttpClient.Builder builder = NettyNioAsyncHttpClient.builder();
    outbound.trustManagers().ifPresent(trust -> builder.tlsTrustManagersProvider(() -> trust));
    return builder
        .maxConcurrency(64)
        .connectionTimeout(Duration.ofSeconds(5))
        .eventLoopGroup(SdkEventLoopGroup.create(eventLoops))
        .proxyConfiguration(configuration(proxy))
        .build();
  }

  private static ProxyConfiguration configuration(Optional<Proxy> proxy) {
    ProxyConfiguration.Builder configuration =
        ProxyConfiguration.builder()
            .useSystemPropertyValues(false)
            .useEnvironmentVariableValues(false);
    proxy
        .map(ProxiedHttpClient::httpOnly)
        .ifPresent(one -> {
          configuration.scheme("http").host(one.host()).port(one.port());
          if (!one.user().isEmpty()) {
            configuration.username(one.user()).password(one.password());
          }
        });
    return configuration.build();
  }

  @Override
  public String clientName() {
    return "NettyNio";
  }

  @Override
  public void close() {
    clients.values().forEach(SdkAsyncHttpClient::close);
    eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
