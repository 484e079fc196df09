package io.clusterapi.e2e.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.ClientListener;
import io.clusterapi.embedded.DatabaseTls;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.PostgresSettings;
import io.clusterapi.embedded.test.TestAuthority;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A company's PostgreSQL and Kafka, with TLS and passwords, and a simulated AWS. They run on the
 * client host. NAT leads to their loopback ports, because a proxy would hide a lost connection.
 */
final class CompanyServers implements AutoCloseable {
  private static final String ADDRESS = DataCenter.CLIENT_ADDRESS;
  private static final String PASSWORD = "company-password";
  private static final String FIRST_LOAD_BALANCER = "127.64.0.1";
  private static final String ROUTE_LOOPBACK =
      "echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet";

  private final TestAuthority ca;
  private final EmbeddedPostgres postgres;
  private final EmbeddedKafka kafka;
  private final LocalStack cloud;

  CompanyServers(DataCenter site, Path directory) throws IOException {
    site.resolve("postgres.example.com kafka.example.com", ADDRESS);
    ca = TestAuthority.in(directory, "company-ca");
    TestAuthority.Identity identity =
        ca.issue("servers", "postgres.example.com", "kafka.example.com");
    postgres =
        EmbeddedPostgres.start(
            PostgresSettings.in(directory.resolve("postgres"))
                .withPassword(PASSWORD)
                .withTls(new DatabaseTls(identity.certificate(), identity.key(), null)));
    String listeners = "CLIENTS://kafka.example.com:9093,INTERNAL://127.0.0.1:9094";
    kafka =
        EmbeddedKafka.start(
            KafkaSettings.in(directory.resolve("kafka"))
                .withClients(
                    ClientListener.tls(identity.certificate(), identity.key(), null)
                        .withUser("capi", PASSWORD))
                .withProperties(
                    Map.of(
                        "listeners",
                        listeners + ",CONTROLLER://127.0.0.1:9095",
                        "advertised.listeners",
                        listeners,
                        "controller.quorum.voters",
                        "1@127.0.0.1:9095")));
    cloud =
        LocalStack.start(
            Options.onFreePorts(Settings.root(), directory.resolve("cloud"))
                .withComponents(Set.of(Component.SIMULATOR))
                .withSimulatorSettings(
                    Map.of(
                        "capi.simulator.host",
                        "0.0.0.0",
                        "capi.simulator.aws.delay.instance",
                        "8000")));
    String forward =
        "iptables -t nat -I PREROUTING -p tcp -d " + ADDRESS + " --dport %d -j DNAT --to %s";
    site.client()
        .run(
            String.join(
                "\n",
                ROUTE_LOOPBACK,
                forward.formatted(5432, "127.0.0.1:" + postgres.port()),
                forward.formatted(6443, FIRST_LOAD_BALANCER),
                "iptables -t nat -I INPUT -p tcp --dport %d -j SNAT --to 127.0.0.1"
                    .formatted(postgres.port())));
  }

  /** Lets the server reach the first cluster's API, until its next boot. */
  void route(Server server) {
    server
        .root()
        .run(
            String.join(
                "\n",
                ROUTE_LOOPBACK,
                "iptables -t nat -A OUTPUT -d %s -j DNAT --to %s"
                    .formatted(FIRST_LOAD_BALANCER, ADDRESS),
                "iptables -t nat -A POSTROUTING -s 127.0.0.0/8 -o eth0 -j MASQUERADE"));
  }

  /** Writes the files that the manual's settings name, and points the provider at the simulator. */
  void writeCredentials(Login root) throws IOException {
    root.write("/etc/capi/company-ca.crt", Files.readString(ca.certificate()));
    root.write("/etc/capi/postgres.password", PASSWORD);
    root.write("/etc/capi/kafka.password", PASSWORD);
    root.write(
        "/etc/capi/environment",
        "AWS_ACCESS_KEY_ID=AKIASIMULATED0000000\nAWS_SECRET_ACCESS_KEY=simulated\nAWS_EC2_METADATA_DISABLED=true\n");
    root.write(
        "/etc/capi/capi.properties",
        "capi.aws.endpoint=http://%s:%d\n".formatted(ADDRESS, cloud.port(Component.SIMULATOR)));
  }

  /** The Machine of each instance that was ever created, or of each that exists. */
  List<String> instances(boolean live) {
    return LedgerReader.read(cloud.port(Component.SIMULATOR), live).stream()
        .filter(entry ->
            entry.path("type").asText().equals("instance")
                && entry.path("action").asText().equals("create"))
        .map(entry -> entry.path("name").asText())
        .toList();
  }

  /** Every write to the simulated cloud so far. */
  List<JsonNode> ledger() {
    return LedgerReader.read(cloud.port(Component.SIMULATOR), false);
  }

  /** The hosts of all services' leaders. */
  Set<String> leaders() throws SQLException {
    Set<String> hosts = new TreeSet<>();
    try (Connection database =
            DriverManager.getConnection("jdbc:" + postgres.reactiveUrl(), "capi", PASSWORD);
        Statement statement = database.createStatement()) {
      for (String schema :
          List.of("cluster_svc", "machine_svc", "controlplane_svc", "provider_aws")) {
        try (ResultSet row = statement.executeQuery("select url from " + schema + ".leadership")) {
          row.next();
          hosts.add(URI.create(row.getString(1)).getHost());
        }
      }
    }
    return hosts;
  }

  @Override
  public void close() {
    cloud.close();
    kafka.close();
    postgres.close();
  }
}
