package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.manual.Reader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * One server follows upgrade-installation.md from the last release on Debian's Java, and loses
 * power during an upgrade and a rollback.
 */
@Tag("real")
@Tag("long")
class InstallationUpgradeTest {
  static final String PAGE = "upgrade-installation.md";
  private static final String KUBECTL = "kubectl --kubeconfig /var/lib/capi/admin.kubeconfig ";
  private static final String JAVA = "/usr/lib/jvm/java-25";
  private static final String MACHINE_SVC = "systemctl show --value -p MainPID capi-machine-svc";
  private static final String MACHINES =
      KUBECTL
          + "get machines -o jsonpath='{range .items[*]}{.metadata.uid} {.spec.providerID} {.metadata.deletionTimestamp};{end}'";
  private static final String RELEASE = "readlink /opt/capi/current";

  @RegisterExtension static final DataCenter site = new DataCenter();

  private Server server;
  private Login root;
  private String machines;

  @Test
  void upgradesAndRollsBackWithItsSettings() throws Exception {
    server = site.startWithDisk("one", 3072);
    root = server.root();
    root.run("mv %s /root/jdk".formatted(JAVA));
    root.run("dpkg -i " + site.debOfLastRelease());
    root.run("capi install --set capi.backup.keep=7");
    root.run("capi quickstart");
    root.run(KUBECTL + "create configmap before");
    machines = root.run(MACHINES);
    assertThat(machines).contains("aws://");
    String first = root.run(RELEASE);
    String settings = root.read("/etc/capi/capi.properties");
    assertThat(root.fail("capi upgrade rollback")).contains("no upgrade to roll back");
    Path next = site.deb();
    root.run("dpkg -i " + next);
    stopsNothingUntilTheServicesCanRunJava25();
    rejectsAnotherMajorVersion();

    cutPowerDuring("capi upgrade apply", "test -e /var/lib/capi/before-upgrade.new");
    assertThat(root.attempt("capi status").output()).contains("An upgrade has not finished");
    assertThat(follow(server, "Upgrade", next)).contains("capi upgrade rollback --restore-data");
    String second = root.run(RELEASE);
    assertThat(second).isNotEqualTo(first);
    assertRuns(second);
    assertThat(root.run("systemctl cat capi-machine-svc")).contains("JAVA_HOME=" + JAVA);
    root.run(KUBECTL + "create configmap lost");

    root.run("echo capi.of-a-newer-release=1 >> /etc/capi/capi.properties");
    assertThat(root.fail("capi upgrade rollback")).contains("no setting capi.of-a-newer-release");
    root.write("/etc/capi/capi.properties", settings);
    assertThat(root.fail("capi upgrade rollback --force"))
        .contains("cannot read the upgraded data", "capi upgrade rollback --restore-data");
    assertRuns(second);

    cutPowerDuring(
        "capi upgrade rollback --restore-data",
        "grep -q RESTORING /opt/capi/releases/upgrade.json");
    root.eventually("journalctl -u capi-postgres | grep 'A rollback has not finished'");
    follow(server, "Restore the data too", next);
    assertRuns(first);
    assertThat(root.run(KUBECTL + "get configmaps")).contains("before").doesNotContain("lost");
    assertThat(root.read("/etc/capi/capi.properties")).isEqualTo(settings);
  }

  private void stopsNothingUntilTheServicesCanRunJava25() {
    String process = root.run(MACHINE_SVC);
    assertThat(root.run("readlink /proc/%s/exe".formatted(process))).contains("java-17");
    assertThat(root.fail("capi upgrade apply")).contains("Install a Java runtime 25 or newer");
    // The user capi may read it there, but the sandbox hides it.
    root.run("mv /root/jdk /home/jdk");
    assertThat(root.fail("JAVA_HOME=/home/jdk capi upgrade apply"))
        .contains("cannot run Java 25 from /home/jdk", "Nothing was changed");
    root.run("mv /home/jdk " + JAVA);

    String dropIn = "/etc/systemd/system/capi-gateway.service.d/java.conf";
    root.write(dropIn, "[Service]\nEnvironment=JAVA_HOME=/usr\n");
    root.run("systemctl daemon-reload");
    assertThat(root.fail("capi upgrade plan")).contains("Remove JAVA_HOME from " + dropIn);
    root.run("rm %s; systemctl daemon-reload".formatted(dropIn));
    assertThat(root.run(MACHINE_SVC)).isEqualTo(process);
  }

  private void rejectsAnotherMajorVersion() {
    String file = "/var/lib/capi/data/postgres/data/PG_VERSION";
    String version = root.read(file);
    root.write(file, "17\n");
    assertThat(root.fail("capi upgrade apply"))
        .contains("written by PostgreSQL 17", "Nothing was changed");
    root.write(file, version);
    assertThat(root.run("ls /opt/capi/releases")).hasLineCount(1);
  }

  private void cutPowerDuring(String command, String moment) throws IOException {
    root.run(
        "%s & until %s; do kill -0 $!; sleep 0.05; done; kill -KILL $!".formatted(command, moment));
    // A real cloud does not lose power with the server, but the simulator flushes nothing.
    root.run("find /var/lib/capi/data/simulator -ignore_readdir_race -exec sync {} + || true");
    server.reboot();
  }

  /** apt must be told to replace a build of the same version. */
  static String follow(Server server, String heading, Path deb) throws Exception {
    try (Reader reader = server.admin().reader()) {
      return reader.with("./capi_NEW_amd64.deb", "-y --reinstall " + deb).follow(PAGE, heading);
    }
  }

  private void assertRuns(String release) {
    assertThat(root.run("capi status")).doesNotContain("has not finished");
    assertThat(root.run("ps -ww -o args= $(%s)".formatted(MACHINE_SVC))).contains(release);
    root.run(
        ("%1$s wait clusters --all --for=condition=Available --timeout=300s"
                + " || { %1$s get clusters,machines -o yaml; false; }")
            .formatted(KUBECTL));
    assertThat(root.run(MACHINES)).isEqualTo(machines);
  }
}
