package io.clusterapi.http.outbound;

import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * {@code capi.outbound.*} and the proxy variables. S3 and OIDC use the proxy only on request:
 * existing installations reach such servers directly, without an entry in NO_PROXY.
 */
public final class OutboundSettings {
  private static final String PREFIX = "capi.outbound.";

  private final Config config;
  private final Map<String, String> environment;

  OutboundSettings(Config config, Map<String, String> environment) {
    this.config = config;
    this.environment = environment;
  }

  /** The settings of this process. */
  public static OutboundSettings current() {
    return new OutboundSettings(ConfigProvider.getConfig(), System.getenv());
  }

  /** For clouds and chart repositories. */
  public HttpClients withProxy() {
    return clients(true);
  }

  /** For snapshot stores and scheduled backups. */
  public HttpClients forS3() {
    return clients(config.getOptionalValue(PREFIX + "proxy-s3", Boolean.class).orElse(false));
  }

  public HttpClients forOidc() {
    return clients(config.getOptionalValue(PREFIX + "proxy-oidc", Boolean.class).orElse(false));
  }

  private HttpClients clients(boolean proxied) {
    String key = PREFIX + "ca-file";
    return new HttpClients(
        ProxyEnvironment.of(proxied ? environment : Map.of())::proxyFor,
        config
            .getOptionalValue(key, String.class)
            .map(file -> PemFiles.certificates(TextFiles::read, Path.of(file), key))
            .orElse(List.of()));
  }
}
