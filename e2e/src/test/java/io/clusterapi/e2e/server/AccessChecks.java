package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.e2e.page.Browser;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.test.Background;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What other hosts and local users can do with an installation that has the Ready cluster demo. */
final class AccessChecks {
  private static final String STATES = "capi.cluster.observed.v1";
  private static final String SUBMIT =
      "kcat -P -F %s -t capi.manifests.v1 -X message.timeout.ms=15000 %s";

  private final DataCenter site;
  private final Server server;
  private final Login admin;
  private final Login client;
  private final String host;
  private final String url;

  /**
   * @param host of the installation's external URL, which has the port 443
   */
  AccessChecks(DataCenter site, Server server, String host) {
    this.site = site;
    this.server = server;
    this.admin = server.admin();
    this.client = site.client();
    this.host = host;
    this.url = "https://" + host;
  }

  /** Leaves the kubeconfig in the client's ~/.kube/config. */
  void kubectlWorks() {
    download("sudo capi kubeconfig --external", ".kube/config");
    download(
        "sudo clusterctl get account ci --role view --kubeconfig /var/lib/capi/admin.kubeconfig",
        "ci.kubeconfig");
    assertThat(client.run("kubectl get clusters")).contains("demo");
    assertThat(client.run("kubectl --kubeconfig ci.kubeconfig get clusters")).contains("demo");
  }

  void browserWorks() {
    String link = admin.run("sudo capi page");
    assertThat(link).startsWith(url + "/");
    try (Browser browser = new Browser(URI.create(url), site.clientHome())) {
      browser.open(link);
      browser.sees(".user", "admin");
      browser.sees("body", "Fleet", "demo");
    }
  }

  void everyProcessCanBeScraped() throws IOException {
    download("sudo capi prometheus config", "prometheus.yml");
    download("sudo capi prometheus rules", "capi-rules.yml");
    download("sudo capi ca", "capi-ca.crt");
    client.run("promtool check config prometheus.yml");
    YAMLMapper yaml = new YAMLMapper();
    JsonNode discovery =
        yaml.readTree(client.read("prometheus.yml")).at("/scrape_configs/0/http_sd_configs/0");
    client.write(
        "monitoring.header",
        "Authorization: Bearer " + discovery.at("/authorization/credentials").asText());
    String curl = "curl -fsS --cacert capi-ca.crt -H @monitoring.header ";

    JsonNode targets = yaml.readTree(client.run(curl + discovery.path("url").asText()));
    assertThat(targets.findValuesAsText("capi_service"))
        .contains("gateway", "cluster-svc", "machine-svc", "controlplane-svc", "provider-aws");
    for (JsonNode target : targets) {
      client.run(
          curl
              + "https://%s%s | grep ^capi_health_troubles"
                  .formatted(
                      target.at("/targets/0").asText(),
                      target.at("/labels/__metrics_path__").asText()));
    }
    assertThat(client.fail(curl + url + "/api/v1/secrets")).contains("401");
    // With 503, the gateway would not have reached the restore port.
    assertThat(client.fail(curl + url + "/restores/default/store/none")).contains("404");
  }

  /** Restarts the installation with the company's certificate, and with open topics. */
  void useCompanyCertificateAndOpenTopics() {
    String install =
        "sudo capi install --set capi.gateway.tls.certificate=/etc/capi/tls.crt --set capi.gateway.tls.key=/etc/capi/tls.key --set capi.external-ca-file=/etc/capi/company-ca.crt --set capi.local.kafka.external-address=%s:9093"
            .formatted(host);
    admin.run(
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=company -keyout company-ca.key -out company-ca.crt
        sudo install -m 640 company-ca.crt /etc/capi
        """);
    issueCertificate("first", "other." + DataCenter.DOMAIN);
    assertThat(admin.fail(install)).contains("is for other.", host, "Nothing was changed");
    issueCertificate("first", host);
    admin.run(install);
    kubectlWorks();
  }

  void aReplacedCertificateNeedsNoRestart() {
    String processes = "systemctl show --property=MainPID capi-gateway capi-kafka";
    String before = admin.run(processes);

    issueCertificate("renewed", host);

    for (int port : List.of(443, 9093)) {
      client.eventually(
          "openssl s_client -connect %s:%d 2>/dev/null | grep '^subject.*renewed'"
              .formatted(host, port));
    }
    client.run("kubectl get cluster demo");
    assertThat(admin.run(processes)).isEqualTo(before).doesNotContain("=0");
  }

  /** Leaves submitter.conf on the client. */
  void topicUsersKeepToTheirRoles() {
    download("sudo capi topic-user create billing --role reader", "reader.conf");
    download("sudo capi topic-user create ci --role submitter", "submitter.conf");
    download("sudo capi ca --topics", "topics-ca.crt");
    assertThat(admin.run("sudo capi topic-user list"))
        .containsPattern("billing .* reader")
        .containsPattern("ci .* submitter");
    String read = "kcat -C -F reader.conf -e -m 10 -f '%k\\n' -t ";

    assertThat(client.run(read + STATES + " | sort -u")).contains("default/demo");
    assertThat(client.fail(read + "capi.audit.v1")).contains("authorization failed");
    assertThat(client.fail(SUBMIT.formatted("reader.conf", manifest("of-reader"))))
        .contains("authorization failed");
    submit("of-submitter");
    client.eventually("kubectl get configmap of-submitter");
    assertThat(client.fail("kubectl get configmap of-reader")).contains("NotFound");

    CompletableFuture<Login.Result> following =
        Background.supply(() ->
            client.attempt("timeout 60 kcat -C -u -q -F reader.conf -t " + STATES + " > followed"));
    client.eventually("test -s followed");
    admin.run("sudo capi topic-user revoke billing");
    assertThat(following.join().output()).contains("authorization failed");
    assertThat(client.fail(read + STATES)).contains("Authentication failed");
  }

  /** Returns when the broker has acknowledged the manifest of a ConfigMap. */
  void submit(String configMap) {
    client.run(SUBMIT.formatted("submitter.conf", manifest(configMap)));
  }

  void aLocalUserGetsNothing() {
    Login guest = server.guest();
    for (String directory : List.of("/etc/capi", "/var/lib/capi", "/var/backups/capi")) {
      guest.run("test -d %s -a ! -r %<s -a ! -w %<s -a ! -x %<s".formatted(directory));
    }
    assertThat(
            guest.run("find /opt/capi /usr/lib/capi /etc/systemd/system/capi* ! -type l -writable"))
        .isEmpty();
    assertThat(guest.attempt("journalctl -q -u capi-gateway").output())
        .doesNotContain("capi-gateway[");
    assertThat(guest.fail("capi token")).contains("Only root");

    List<String> units = new ArrayList<>();
    Matcher listener =
        Pattern.compile("(?m)^LISTEN +\\d+ +\\d+ +(\\S+):(\\d+) .*/capi-([a-z-]+)\\.service")
            .matcher(server.root().run("ss -Hltn --cgroup"));
    while (listener.find()) {
      String address = listener.group(1).replaceAll("\\[::ffff:|]", "");
      String port = listener.group(2);
      if (!address.startsWith("127.")) {
        assertThat(port).as("a port for other hosts").isIn("443", "9093");
        address = "127.0.0.1";
      }
      units.add(listener.group(3));
      switch (listener.group(3)) {
        case "kafka" -> requireKafkaLogin(address, port);
        case "postgres" -> requirePostgresLogin(address, port);
        default -> requireHttpLogin(address, port);
      }
    }
    assertThat(units).contains("kafka", "postgres", "simulator", "gateway", "machine-svc");
  }

  /** kcat cannot speak to a controller, so this also asks each plain listener for its login. */
  private void requireKafkaLogin(String address, String port) {
    boolean tls = port.equals("9093");
    String kcat =
        "kcat -L -m 2 -b %s:%s -X enable.ssl.certificate.verification=false -X security.protocol="
            .formatted(address, port);
    assertThat(server.guest().fail(kcat + (tls ? "ssl" : "plaintext"))).doesNotContain(STATES);
    assertThat(
            server
                .guest()
                .fail(
                    kcat
                        + (tls
                            ? "sasl_ssl -X sasl.mechanism=SCRAM-SHA-512"
                            : "sasl_plaintext -X sasl.mechanism=SCRAM-SHA-256")
                        + " -X sasl.username=guest -X sasl.password=guest"))
        .contains("Authentication failed");
  }

  /** Sends PostgreSQL's startup message, since the server has no psql. */
  private void requirePostgresLogin(String address, String port) {
    assertThat(
            server
                .guest()
                .run(
                    """
                    exec 3<>/dev/tcp/%s/%s
                    printf '\\0\\0\\0\\x13\\0\\x03\\0\\0user\\0capi\\0\\0' >&3
                    timeout 10 head -c 22 <&3 | tail -c 13
                    """
                        .formatted(address, port)))
        .isEqualTo("SCRAM-SHA-256");
  }

  /** 000 is a failed connection: the other scheme, or a missing client certificate. */
  private void requireHttpLogin(String address, String port) {
    assertThat(askAsGuest("GET", address, port)).isSubsetOf("000", "401", "403", "404");
    // The web UI and the simulated clusters have paths that take no POST from anybody.
    assertThat(askAsGuest("POST", address, port)).isSubsetOf("000", "401", "403", "404", "405");
  }

  private List<String> askAsGuest(String method, String address, String port) {
    String codes =
        server
            .guest()
            .attempt(
                """
                curl -sk -m 5 -X %s -o /dev/null -w '%%{http_code} ' \\
                  '{http,https}://%s:%s/{q/metrics,q/health,q/info,q/targets,api/v1/secrets,internal/v1/namespaces,ledger,faults}'
                """
                    .formatted(method, address, port))
            .output();
    assertThat(codes.split(" ")).as("the status codes of port %s", port).hasSize(16);
    return List.of(codes.split(" "));
  }

  /** Restarts the installation behind nginx, with the manual's configuration. */
  void worksBehindAReverseProxy() throws IOException {
    String page = Files.readString(Settings.root().resolve("docs/guide/external-access.md"));
    admin.run(
        "sudo sed -i /^capi.gateway.tls/d /etc/capi/capi.properties; sudo capi install --set capi.external-proxy=local");
    server
        .root()
        .write(
            "/etc/nginx/conf.d/site.conf",
            page.split("```nginx")[1].split("```")[0].replace("capi.example.com", host));
    server.root().run("cp /etc/capi/tls.* /etc/nginx; systemctl start nginx");

    kubectlWorks();
    browserWorks();
    everyProcessCanBeScraped();
  }

  private void issueCertificate(String commonName, String name) {
    admin.run(
        """
        openssl genrsa -traditional -out tls.key 2048
        openssl req -x509 -key tls.key -CA company-ca.crt -CAkey company-ca.key -subj /CN=%s -addext subjectAltName=DNS:%s -addext basicConstraints=CA:FALSE -out tls.crt
        sudo install -m 640 tls.crt tls.key /etc/capi
        """
            .formatted(commonName, name));
  }

  private String manifest(String configMap) {
    client.write(
        configMap + ".yaml",
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: default, name: "
            + configMap
            + "}\n");
    return configMap + ".yaml";
  }

  /** Copies the output of a command on the server to a file of the client. */
  private void download(String command, String file) {
    admin.run(command + " > download");
    client.write(file, admin.read("download"));
  }
}
