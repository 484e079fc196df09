package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.manual.Reader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One server follows upgrade-installation.md, and loses power during an upgrade and a rollback. */
@Tag("real")
@Tag("long")
class InstallationUpgradeTest {
  static final String PAGE = "upgrade-installation.md";
  private static final String KUBECTL = "kubectl --kubeconfig /var/lib/capi/admin.kubeconfig ";
  private static final String RELEASE = "readlink /opt/capi/current";

  @RegisterExtension static final DataCenter site = new DataCenter();

  private Server server;
  private Login root;

  @Test
  void upgradesAndRollsBackWithItsSettings() throws Exception {
    server = site.startWithDisk("one", 3072);
    root = server.root();
    root.run("dpkg -i " + site.deb());
    root.run("capi install --set capi.backup.keep=7");
    root.run(KUBECTL + "create configmap before");
    String first = root.run(RELEASE);
    String settings = root.read("/etc/capi/capi.properties");
    assertThat(root.fail("capi upgrade rollback")).contains("no upgrade to roll back");
    Path next = site.debWith(Map.of("docs/next.md", "Another build"));
    root.run("dpkg -i " + next);
    rejectsAnotherMajorVersion();

    cutPowerDuring("capi upgrade apply", "test -e /var/lib/capi/before-upgrade.new");
    assertThat(root.attempt("capi status").output()).contains("An upgrade has not finished");
    follow("Upgrade", next);
    String second = root.run(RELEASE);
    assertThat(second).isNotEqualTo(first);
    assertRuns(second);
    root.run(KUBECTL + "create configmap kept");

    root.run("echo capi.of-a-newer-release=1 >> /etc/capi/capi.properties");
    assertThat(root.fail("capi upgrade rollback")).contains("no setting capi.of-a-newer-release");
    root.write("/etc/capi/capi.properties", settings);
    follow("Roll back", next);
    assertRuns(first);
    root.run(KUBECTL + "get configmap before kept");

    root.run("capi upgrade apply");
    root.run(KUBECTL + "create configmap lost");
    cutPowerDuring(
        "capi upgrade rollback --restore-data",
        "grep -q RESTORING /opt/capi/releases/upgrade.json");
    root.eventually("journalctl -u capi-postgres | grep 'A rollback has not finished'");
    follow("Restore the data too", next);
    assertRuns(first);
    assertThat(root.run(KUBECTL + "get configmaps"))
        .contains("before", "kept")
        .doesNotContain("lost");
    assertThat(root.read("/etc/capi/capi.properties")).isEqualTo(settings);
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
    server.reboot();
  }

  private void follow(String heading, Path deb) throws Exception {
    follow(server, heading, deb);
  }

  /** Both builds have the same version, so apt must be told to replace one with the other. */
  static String follow(Server server, String heading, Path deb) throws Exception {
    try (Reader reader = server.admin().reader()) {
      return reader.with("./capi_NEW_amd64.deb", "-y --reinstall " + deb).follow(PAGE, heading);
    }
  }

  private void assertRuns(String release) {
    assertThat(root.run("capi status")).doesNotContain("has not finished");
    assertThat(root.run("ps -ww -o args= $(systemctl show --value -p MainPID capi-machine-svc)"))
        .contains(release);
  }
}
