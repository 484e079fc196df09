package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.fault.ConfigMapWriters;
import io.clusterapi.e2e.fault.Standby;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two processes of controlplane-svc take writes while PostgreSQL loses its host, or its disk is
 * full.
 */
@Tag("long")
@Tag("real")
class DatabaseFailoverTest {
  private static final Duration LIMIT = Settings.limit(Duration.ofSeconds(20));
  private static final String BRIDGE = "capi-db";

  /**
   * Like that of a Kubernetes Service: new connections follow it, and open ones stay where they
   * are.
   */
  private static final String SERVICE_ADDRESS = "10.214.0.100";

  private static final String LOCKS =
      "select count(*) from pg_locks where locktype = 'advisory' and objsubid = 1";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private List<Integer> ports;

  @BeforeEach
  void makeNetwork() throws Exception {
    assertThat(Files.readAllLines(Path.of("/proc/self/net/route")))
        .as("this test changes its network, which must have no way out; run it by e2e/real-lane")
        .noneMatch(route -> route.matches("\\S+\\s+00000000\\s.*"));
    DatabaseHost.run("ip link add " + BRIDGE + " type bridge");
    started.push(() -> DatabaseHost.run("ip link delete " + BRIDGE));
    DatabaseHost.run("ip address add 10.214.0.1/24 dev " + BRIDGE);
    DatabaseHost.run("ip link set " + BRIDGE + " up");
  }

  @AfterEach
  void stop() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  @Test
  void servicesFollowAPromotedStandbyAndLoseNoAcknowledgedWrite() throws Exception {
    DatabaseHost primary = host("primary", "10.214.0.2");
    DatabaseHost standby = host("standby", "10.214.0.3");
    primary.initialize();
    standby.copyFrom(primary);
    primary.startServer("synchronous_standby_names=*");
    standby.startServer("primary_conninfo=host=" + primary.address() + " user=capi");
    leadServiceAddressTo(primary);
    ConfigMapWriters writers = startServices(SERVICE_ADDRESS);
    writers.awaitMoreWrites(100);

    long loss = System.nanoTime();
    primary.dropPackets();
    leadServiceAddressTo(standby);
    await("nobody leads").atMost(LIMIT).until(() -> leaders() == 0);
    await("nobody takes the standby for the primary")
        .during(Duration.ofSeconds(5))
        .atMost(LIMIT)
        .until(() -> leaders() == 0 && standby.query(LOCKS).equals("0"));
    int before = writers.acknowledged().size();

    Duration promoted = Duration.ofNanos(System.nanoTime() - loss);
    assertThat(standby.query("select pg_promote()")).isEqualTo("t");
    writers.awaitNewWrite();
    await("one leader").atMost(LIMIT).until(() -> leaders() == 1);
    Duration away = Duration.ofNanos(System.nanoTime() - loss);

    writers.awaitMoreWrites(100);
    System.out.printf(
        "failover: promoted %d ms, one leader and writes %d ms after the loss; %d writes before, refusals %s%n",
        promoted.toMillis(), away.toMillis(), before, writers.refusals());
    writers.assertNothingIsLost();
    assertThat(leaders()).isOne();
    assertThat(away).isLessThan(LIMIT);
  }

  @Test
  void aFullDiskRefusesWritesAndLosesNone() throws Exception {
    DatabaseHost database = host("database", "10.214.0.2");
    database.initialize();
    database.startServer();
    ConfigMapWriters writers = startServices(database.address());
    writers.awaitMoreWrites(100);

    database.fillDisk();
    await("refusals")
        .atMost(Settings.patience())
        .until(() -> writers.refusals().getOrDefault(503, 0) >= 100);
    assertThat(database.log()).contains("No space left on device");

    database.freeDisk();
    long freed = System.nanoTime();
    // PostgreSQL ends when it cannot write its log. Its supervisor would start it again.
    await()
        .atMost(Settings.patience())
        .ignoreExceptions()
        .until(() -> !database.serverRuns() || database.query("select 1").equals("1"));
    if (!database.serverRuns()) {
      database.startServer();
    }
    writers.awaitNewWrite();
    await("one leader").atMost(LIMIT).until(() -> leaders() == 1);
    Duration away = Duration.ofNanos(System.nanoTime() - freed);

    writers.awaitMoreWrites(100);
    System.out.printf(
        "full disk: one leader and writes %d ms after space was freed; %d writes, refusals %s%n",
        away.toMillis(), writers.acknowledged().size(), writers.refusals());
    writers.assertNothingIsLost();
    assertThat(away).isLessThan(LIMIT);
  }

  private DatabaseHost host(String name, String address) throws Exception {
    return closeLater(new DatabaseHost(folder.resolve(name), BRIDGE, address));
  }

  private void leadServiceAddressTo(DatabaseHost host) throws Exception {
    String rule =
        "OUTPUT -p tcp -d %s -j DNAT --to-destination %s"
            .formatted(SERVICE_ADDRESS, host.address());
    DatabaseHost.run("iptables -t nat -I " + rule);
    started.push(() -> DatabaseHost.run("iptables -t nat -D " + rule));
  }

  private ConfigMapWriters startServices(String database) throws Exception {
    LocalStack local =
        closeLater(
            LocalStack.start(
                Options.onFreePorts(Settings.root(), folder.resolve("stack"))
                    .withComponents(Set.of(Component.KAFKA, Component.CONTROL_PLANE))
                    .withServiceSettings(
                        Map.of(
                            "capi.postgres.url",
                            "postgresql://" + database + "/postgres?sslmode=disable"))));
    Standby second = closeLater(Standby.start(local, Component.CONTROL_PLANE));
    ports = List.of(local.port(Component.CONTROL_PLANE), second.port());
    return closeLater(new ConfigMapWriters(local, ports));
  }

  private int leaders() throws Exception {
    int leaders = 0;
    for (int port : ports) {
      HttpRequest metrics =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/q/metrics")).build();
      if (http.send(metrics, HttpResponse.BodyHandlers.ofString())
          .body()
          .contains("capi_leading 1.0")) {
        leaders++;
      }
    }
    return leaders;
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    started.push(resource);
    return resource;
  }
}
