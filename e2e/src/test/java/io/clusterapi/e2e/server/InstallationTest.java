package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.manual.Page;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.manual.Step;
import io.clusterapi.e2e.page.Browser;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.local.Component;
import io.clusterapi.local.install.Systemd;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One server's life, as the Installation page describes it, with a client on another host. */
@Tag("real")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InstallationTest {
  @RegisterExtension static final DataCenter SITE = new DataCenter();
  private static final String PAGE = "installation.md";
  private static final String KUBECTL = "kubectl --kubeconfig capi.kubeconfig ";
  private static final String PIDS = "systemctl show --property=MainPID 'capi-*.service' | sort";

  private static Server server;
  private static Login admin;
  private static Login root;
  private static AccessChecks access;
  private static int workers = 2;

  @BeforeAll
  static void threeCommandsLeadToAReadyCluster() throws Exception {
    server = SITE.startWithDisk("one", 2048);
    admin = server.admin();
    root = server.root();
    access = new AccessChecks(SITE, server, "capi.example.com");
    SITE.resolve("capi.example.com", server.address());
    server.upload(SITE.deb(), SITE.deb().getFileName().toString());
    List<Step> steps = Page.read(PAGE).steps("Install");
    assertThat(steps).flatMap(Step::commands).hasSizeLessThanOrEqualTo(3);
    try (Reader reader = admin.reader()) {
      reader.take(steps.getFirst());
      assertThatChecksChangeNothing();
      reader.follow(steps.subList(1, steps.size()));
      reader.take(Page.read(PAGE).steps("Connect from another host").getFirst());
    }
    SITE.client().write("capi.kubeconfig", admin.read("capi.kubeconfig"));
  }

  private static void assertThatChecksChangeNothing() {
    root.run(
        "systemctl start nginx; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -addext subjectAltName=DNS:other.example.com -keyout /srv/tls.key -out /srv/tls.crt");
    String files =
        "find /etc /opt /var/lib/capi /var/backups /usr/lib/capi /usr/local -printf '%p %T@\\n' | sha256sum";
    String before = root.run(files);
    assertThat(
            admin.fail(
                "sudo capi install --url https://capi.example.com --set capi.log.levle=INFO --set capi.local.postgres.port=80"
                    + " --set capi.gateway.tls.certificate=/srv/tls.crt --set capi.gateway.tls.key=/srv/tls.key"))
        .contains(
            "Did you mean capi.log.level?", "Port 80", "nginx", "other.example.com", "cannot read");
    assertThat(admin.run("sudo capi install --dry-run")).contains("Create the system user");
    assertThat(admin.fail("capi install")).contains("sudo");
    assertThat(root.run(files)).isEqualTo(before);
    root.run("systemctl stop nginx");
  }

  @Test
  @Order(1)
  void kubectlAndTheBrowserWorkFromAnotherHost() throws Exception {
    List<Step> steps = Page.read(PAGE).steps("Connect from another host");
    try (Reader onServer = admin.reader();
        Reader onClient = SITE.client().reader();
        Browser browser = new Browser(URI.create("https://capi.example.com"), SITE.clientHome())) {
      onClient.take(steps.get(1));
      browser.open(onServer.take(steps.get(2)).strip());
      browser.sees(".user", "admin");
      browser.sees("body", "Fleet", "demo");
    }
    access.kubectlWorks();
    access.everyProcessCanBeScraped();
  }

  @Test
  @Order(2)
  void operatorCommandsWork() throws Exception {
    assertThat(follow("Operate")).contains("provider-aws", "Listening on");
    assertThat(
            root.run(
                "curl -fsS --cacert /var/lib/capi/pki/ca.crt -H @<(echo \"Authorization: Bearer $(capi token)\") https://capi.example.com/api/v1/namespaces"))
        .contains("default");
    assertThat(root.fail("capi down")).contains("systemctl stop");
    assertThat(server.guest().fail("capi token")).contains("sudo");
    root.run("cp ~admin/support.zip " + SITE.shared());
    try (ZipFile bundle = new ZipFile(SITE.shared().resolve("support.zip").toFile())) {
      assertThat(bundle.stream().map(ZipEntry::getName).collect(Collectors.joining(" ")))
          .contains("units.txt", "logs/gateway.txt", "objects.yaml")
          .doesNotContain("logs/postgres");
    }
    assertThat(root.run("find /var/lib/capi ! -user capi ! -name lost+found")).isEmpty();
    root.run("systemd-analyze security --threshold=20 capi-gateway.service | tail -1");
  }

  @Test
  @Order(3)
  void onlyAppliedChangesRestartProcesses() throws Exception {
    String pids = root.run(PIDS);
    assertThat(admin.run("sudo capi install")).contains("up to date");
    assertThat(admin.fail("sudo capi install --cloud real")).contains("default/demo");
    root.run("echo kafka.client.rack=rack-7 >> /etc/capi/capi.properties");
    root.write("/etc/capi/environment", "export NO_PROXY='a \"$b\" \\c%h'\r\n");
    assertThat(root.run("capi status")).contains("not applied");
    assertThat(root.run(PIDS)).isEqualTo(pids);

    follow("Change settings");

    assertThat(environment("provider-aws"))
        .contains("KAFKA_CLIENT_RACK=rack-7", "NO_PROXY=a \"$b\" \\c%h");
    assertThat(root.run("capi status")).doesNotContain("not applied");
  }

  @Test
  @Order(4)
  void aChangeThatStopsAServiceIsReverted() {
    // Only Kafka's client can judge this value.
    assertThat(admin.fail("sudo capi install --set kafka.retry.backoff.ms=soon"))
        .contains(
            "exits each time it starts", "Invalid value soon", "runs with its previous settings");
    assertThat(root.eventually("capi status")).doesNotContain("not applied");
  }

  @Test
  @Order(5)
  void theCompanysCertificateIsServedAndReplaced() {
    try {
      access.useCompanyCertificateAndOpenTopics();
    } finally {
      exportKubeconfig();
    }
    access.aReplacedCertificateNeedsNoRestart();
  }

  @Test
  @Order(6)
  void kcatWorksFromAnotherHostAndAReaderCannotSubmit() {
    access.topicUsersKeepToTheirRoles();
  }

  @Test
  @Order(7)
  void aLocalUserReadsAndChangesNothing() {
    access.aLocalUserGetsNothing();
  }

  @Test
  @Order(8)
  void keysAreRotated() throws Exception {
    String keys = "cd /var/lib/capi/secrets; sha256sum secrets.key internal-token";
    List<String> before = root.run(keys).lines().toList();
    try (Reader reader = server.serviceUser().reader().with(".local", "/var/lib/capi")) {
      reader.with(
          "/q/metrics",
          "/q/metrics -H @<(sed 's/^/Authorization: Bearer /;q' secrets/monitoring-token)");
      reader.with(
          "http://",
          "--cacert pki/internal/ca.crt --cert pki/internal/service.crt --key pki/internal/service.key https://");
      reader.follow("plane-keys.md", "The Secret encryption key");
      reader.follow("plane-keys.md", "The internal token");
    }
    assertThat(root.run(keys).lines()).doesNotContainAnyElementsOf(before);
    root.run("capi kubeconfig demo");
  }

  @Test
  @Order(9)
  void eachKilledProcessRestarts() throws Exception {
    root.run(
        "systemd-run --unit=follow --property=StandardOutput=file:/root/followed capi logs --follow gateway");
    try (ConfigMapWriter writer = new ConfigMapWriter(kubeconfig(), "kill")) {
      for (Component component :
          List.of(
              Component.POSTGRES,
              Component.KAFKA,
              Component.SIMULATOR,
              Component.CLUSTER,
              Component.MACHINE,
              Component.provider("aws"),
              Component.CONTROL_PLANE,
              Component.GATEWAY)) {
        String unit = Systemd.unit(component);
        String pid = root.run("systemctl show --property=MainPID --value " + unit);
        root.run("systemctl kill --kill-who=main --signal=KILL " + unit);
        root.eventually(
            "new=$(systemctl show --property=MainPID --value %s); test $new != %s; ss -Hltnp | grep -c pid=$new,"
                .formatted(unit, pid));
        writer.awaitWrites();
      }
      assertRecovered(writer);
    }
    assertThat(root.run("systemctl stop follow; cat followed")).contains("Listening on");
  }

  @Test
  @Order(10)
  void aPowerCutLosesNoAcknowledgedWrite() throws Exception {
    root.run("echo capi.local.heap=unfinished >> /etc/capi/capi.properties");
    try (ConfigMapWriter writer = new ConfigMapWriter(kubeconfig(), "reboot")) {
      protectSimulatedCloud();
      // The gateway cannot take the submission before the power cut, so only Kafka has it.
      root.run("systemctl kill --signal=STOP capi-gateway");
      try {
        access.submit("before-the-power-cut");
      } finally {
        server.reboot();
      }
      assertRecovered(writer);
      SITE.client().eventually(KUBECTL + "get configmap before-the-power-cut");
    } finally {
      root.run("sed -i /unfinished/d /etc/capi/capi.properties");
    }
  }

  @Test
  @Order(11)
  void aFullDiskNeedsOnlyToBeFreed() throws Exception {
    try (ConfigMapWriter writer = new ConfigMapWriter(kubeconfig(), "disk")) {
      server.fillDisk();
      try {
        writer.awaitFailure();
        root.eventually("journalctl -u capi-kafka -u capi-postgres | grep -c 'No space left'");
        // PostgreSQL can start on a full disk, and Kafka cannot.
        root.attempt("systemctl kill --signal=KILL capi-postgres capi-kafka");
        root.eventually("test $(systemctl show --property=NRestarts --value capi-kafka) -ge 3");
        root.fail("capi status");
      } finally {
        server.freeDisk();
      }
      assertRecovered(writer);
    }
  }

  @Test
  @Order(12)
  void backupsAreOnByDefault() {
    String checksum = root.eventually("ls /var/backups/capi/*/*.sha256 | tail -1");
    root.run(
        "clusterctl restore %s --verify --passphrase-file /etc/capi/backup.passphrase"
            .formatted(checksum.replace(".sha256", "")));
  }

  @Test
  @Order(13)
  void clientsWorkThroughAReverseProxy() throws IOException {
    try {
      access.worksBehindAReverseProxy();
    } finally {
      // The client certificate of the earlier kubeconfig does not pass the proxy.
      exportKubeconfig();
    }
  }

  @Test
  @Order(14)
  void uninstallKeepsTheDataUnlessItPurges() throws Exception {
    List<Step> realClouds = Page.read(PAGE).steps("Use real clouds");
    SITE.client().run(KUBECTL + "create configmap kept");
    try (Reader reader = admin.reader()) {
      reader.take(realClouds.getFirst());
      reader.follow(PAGE, "Uninstall");
      assertThat(root.run("find /etc/systemd /opt -name 'capi*'; ps -o args= -u capi || true"))
          .isEmpty();
      assertThat(admin.fail("sudo capi uninstall --force")).contains("--purge");

      // Without a cluster, the provider calls no cloud.
      root.write(
          "/etc/capi/environment",
          "AWS_ACCESS_KEY_ID=own\nAWS_SECRET_ACCESS_KEY=unused\nAWS_EC2_METADATA_DISABLED=true\n");
      reader.follow(realClouds.subList(1, realClouds.size()));
    }
    assertThat(environment("provider-aws")).contains("AWS_ACCESS_KEY_ID=own");
    assertThat(root.run("capi status")).doesNotContain("simulator");
    assertThat(root.fail("capi quickstart")).contains("--cloud real");
    SITE.client().run(KUBECTL + "get configmap kept");

    root.run("systemctl stop capi-gateway");
    assertThat(admin.fail("sudo capi uninstall --purge")).contains("Nothing was changed");
    admin.run("sudo capi uninstall --purge --force");
    assertThat(root.run("ls -A /var/lib/capi; find /etc /opt /var/backups -name 'capi*'"))
        .isEmpty();
  }

  private static void exportKubeconfig() {
    admin.run("sudo capi kubeconfig --external > capi.kubeconfig");
    SITE.client().write("capi.kubeconfig", admin.read("capi.kubeconfig"));
  }

  /**
   * A real cloud loses nothing when the server loses power. The simulator does not flush its files,
   * so it would forget its newest instance. The files of the other processes are not flushed here.
   */
  private static void protectSimulatedCloud() {
    root.run("systemctl kill --signal=STOP capi-simulator");
    root.run("find /var/lib/capi/data/simulator -type d,f -exec sync {} +");
  }

  /** A new worker needs every process. */
  private static void assertRecovered(ConfigMapWriter writer) throws Exception {
    writer.awaitWrites();
    writer.assertNothingIsLost();
    root.eventually("capi status");
    workers++;
    SITE.client().run(KUBECTL + "scale machinedeployment demo-md-0 --replicas=" + workers);
    SITE.client()
        .run(
            KUBECTL
                + "wait machinedeployment demo-md-0 --for=jsonpath={.status.readyReplicas}=%d --timeout=%ds"
                    .formatted(workers, Settings.patience().toSeconds())
                + " || { %sdescribe machines; false; }".formatted(KUBECTL));
  }

  private static List<String> environment(String component) {
    return List.of(
        root.read(
                "/proc/%s/environ"
                    .formatted(
                        root.run("systemctl show --property=MainPID --value capi-" + component)))
            .split("\0"));
  }

  private static Path kubeconfig() {
    return SITE.clientHome().resolve("capi.kubeconfig");
  }

  private static String follow(String heading) throws Exception {
    try (Reader reader = admin.reader()) {
      return reader.follow(PAGE, heading);
    }
  }
}
