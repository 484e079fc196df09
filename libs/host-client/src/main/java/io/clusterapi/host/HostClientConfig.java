package io.clusterapi.host;

import io.clusterapi.certificates.ReloadedFiles;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.function.Supplier;

/**
 * Configures Quarkus' Kubernetes client from {@code capi.host.*} alone. This replaces the default
 * configuration, which would look for a cluster in kubeconfig files and in the environment.
 */
@Singleton
public class HostClientConfig {
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  /** As in client-go's delegating authorizer. */
  private static final int REQUEST_TIMEOUT_MILLIS = 10_000;

  /** The client doubles this pause up to five times, so it reconnects within 8 s. */
  private static final int RECONNECT_MILLIS = 250;

  private static final String TRUST_STORE_PASSWORD = "no-secrets";

  /** Quarkus calls this at the first use of the client, which never happens without a host. */
  @Produces
  @Singleton
  Config produce(org.eclipse.microprofile.config.Config config) {
    return of(
        HostSettings.read(config, System.getenv())
            .orElseThrow(() ->
                new IllegalStateException("the Kubernetes client needs capi.host.enabled=true")),
        "capi-" + config.getValue("quarkus.application.name", String.class));
  }

  /**
   * @throws IllegalStateException if the token cannot be read
   */
  public static Config of(HostSettings settings, String userAgent) {
    // Kubernetes renews the token in its file.
    Supplier<String> token =
        new ReloadedFiles<>(
            "capi.host.token-file",
            List.of(settings.tokenFile()),
            texts -> texts.getFirst().strip());
    ConfigBuilder builder =
        new ConfigBuilder(Config.empty())
            .withAutoConfigure(false)
            .withMasterUrl(settings.url().toString())
            .withOauthTokenProvider(token::get)
            .withUserAgent(userAgent)
            .withConnectionTimeout(CONNECT_TIMEOUT_MILLIS)
            .withRequestTimeout(REQUEST_TIMEOUT_MILLIS)
            .withRequestRetryBackoffLimit(2)
            .withRequestRetryBackoffInterval(200)
            .withWatchReconnectInterval(RECONNECT_MILLIS);
    if ("https".equals(settings.url().getScheme())) {
      builder
          .withCaCertFile(settings.caFile().toString())
          .withTrustStoreFile(writeEmptyTrustStore().toString())
          .withTrustStorePassphrase(TRUST_STORE_PASSWORD);
    }
    return builder.build();
  }

  /** Without a trust store, the client would trust the JDK's authorities beside the host's. */
  private static Path writeEmptyTrustStore() {
    try {
      Path file = Files.createTempFile("capi-host-trust", ".p12");
      file.toFile().deleteOnExit();
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      try (OutputStream out = Files.newOutputStream(file)) {
        store.store(out, TRUST_STORE_PASSWORD.toCharArray());
      }
      return file;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("cannot write a trust store to the temporary directory", e);
    }
  }
}
