package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.postgres.DatabaseSettings;
import io.clusterapi.postgres.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalServersTest {
  @TempDir Path project;

  @ParameterizedTest
  @CsvSource({
    "capi.postgres.url=postgresql://db/capi, false, true",
    "capi.postgres.url=postgresql://localhost:5432/capi, false, true",
    "capi.postgres.url=postgresql://me@127.0.0.1:6432/capi, false, true",
    "capi.postgres.url=postgresql://127.0.0.1:6432/capi, true, true",
    "capi.postgres.url=postgresql://127.0.0.1:15432/capi?statement_timeout=9s, true, true",
    "capi.kafka.bootstrap-servers=localhost:19092, true, true",
    "capi.kafka.bootstrap-servers=localhost:9092, true, false",
    "kafka.bootstrap.servers=broker:9092, true, false"
  })
  void anEmbeddedServerRunsOnlyIfTheServicesUseIt(String setting, boolean postgres, boolean kafka) {
    Set<Component> components = options(setting).components();

    assertThat(components.contains(Component.POSTGRES)).isEqualTo(postgres);
    assertThat(components.contains(Component.KAFKA)).isEqualTo(kafka);
  }

  @ParameterizedTest
  @CsvSource({
    "capi.postgres.pool-size=6, PREFER",
    "capi.postgres.url=postgresql://127.0.0.1:6432/capi, PREFER",
    "capi.postgres.url=postgresql://127.0.0.1:6432/capi?sslmode=require, REQUIRE",
    "capi.postgres.tls.mode=disable, DISABLE",
    "capi.postgres.url=postgresql://localhost:5432/capi, VERIFY_FULL",
    "capi.postgres.url=postgresql://db/capi, VERIFY_FULL"
  })
  void onlyTheEmbeddedDatabaseIsUnverifiedByDefault(String setting, TlsMode mode) {
    Map<String, String> environment = environment(Component.MACHINE, options(setting));

    DatabaseSettings settings =
        DatabaseSettings.of(
            key -> Optional.ofNullable(environment.get(LocalSettings.variable(key))),
            Duration.ofSeconds(1));
    assertThat(settings.mode()).isEqualTo(mode);
  }

  @Test
  void aPasswordFileReplacesTheGeneratedPassword() throws IOException {
    Path file = Files.writeString(project.resolve("password"), "own\r\n");
    Options options =
        options(
            "capi.postgres.url=postgresql://${DB_OF_TEST:db}/capi",
            "capi.postgres.password-file=" + file);

    assertThat(environment(Component.MACHINE, options))
        .containsEntry("CAPI_POSTGRES_USERNAME", "capi")
        .doesNotContainKey("CAPI_POSTGRES_PASSWORD");
    DatabaseSettings settings = new ExternalServers(options).postgres().settings();
    assertThat(settings.password().get()).isEqualTo("own");
    assertThat(settings.address().host()).isEqualTo("db");
  }

  @Test
  void servicesListenForOtherServersOnlyWithTls() throws IOException {
    Options options = options("capi.local.server-address=10.0.0.1");
    assertThat(environment(Component.MACHINE, options))
        .doesNotContainEntry("CAPI_HTTP_HOST", "0.0.0.0");

    new ServiceNetwork(options).certificates().ensure(Instant.now());

    assertThat(environment(Component.MACHINE, options))
        .containsEntry("CAPI_HTTP_HOST", "0.0.0.0")
        .containsEntry("CAPI_HTTP_ADVERTISED_HOST", "10.0.0.1")
        .containsEntry("CAPI_FEATURE_LEVEL_RAISE_AT_START", "false")
        .containsEntry("CAPI_SERVICES_CLUSTER_URL", "https://127.0.0.1:18081")
        .containsKey("CAPI_INTERNAL_TLS_CA");
    assertThat(environment(Component.GATEWAY, options))
        .doesNotContainEntry("CAPI_HTTP_HOST", "0.0.0.0");
  }

  private static Map<String, String> environment(Component service, Options options) {
    StateFolder.writePrivately(options.state().postgresPassword(), "generated");
    return ServiceEnvironment.of(service, options, new ManagementPki(options.state()));
  }

  private Options options(String... lines) {
    return Options.of(
        project,
        LocalSettings.of(
            project, new SettingsFile(project, String.join("\n", lines)).values(), Map.of()));
  }
}
