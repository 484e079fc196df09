package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.manual.Reader;
import io.clusterapi.e2e.page.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test servers behave as the installation tests assume, and the Debian package suits them. */
@Tag("real")
@Tag("long")
class DataCenterTest {
  @RegisterExtension static final DataCenter SITE = new DataCenter();
  private static final String REQUEST =
      "curl --silent --fail --max-time 2 http://capi.example.com/";
  private static Server server;

  @BeforeAll
  static void boot() throws IOException {
    server = SITE.startWithDisk("one", 64);
    SITE.resolve("capi.example.com", server.address());
    server.root().write("/var/www/html/index.html", "<h1>It's one</h1>");
    server.admin().run("sudo systemctl enable --now nginx");
  }

  @ParameterizedTest
  @CsvSource({
    "ProtectSystem=strict, touch /var/lib/capi/probe",
    "ProtectHome=yes, ls /home/admin",
    "PrivateTmp=yes, ls /tmp/probe",
    "RestrictAddressFamilies=AF_UNIX, curl -s http://127.0.0.1/",
    "SystemCallFilter=~@chown, chown guest /tmp/probe",
    "CapabilityBoundingSet=, chown admin /tmp/probe",
    "NoNewPrivileges=yes, runuser -u admin -- sudo true"
  })
  void sandboxingTakesEffect(String directive, String command) {
    server
        .root()
        .fail("touch /tmp/probe; systemd-run --wait -q -p '%s' %s".formatted(directive, command));
    server.root().run("systemd-run --wait -q " + command);
  }

  @Test
  void guestHasNoPrivileges() {
    assertThat(server.guest().read("/proc/self/status")).containsPattern("CapEff:\\s+0+\n");
    assertThat(server.guest().fail("cat /etc/shadow")).contains("Permission denied");
    server.guest().fail("sudo -n true");
  }

  @Test
  void aPowerCutLosesOnlyUnflushedData() throws IOException {
    server.root().run("cd /var/lib/capi; echo kept > flushed; sync flushed .; echo lost > cached");

    server.reboot();

    assertThat(server.root().run("cd /var/lib/capi; touch cached; cat flushed cached"))
        .isEqualTo("kept");
    SITE.client().eventually(REQUEST);
    server.root().eventually("systemctl is-active timers.target");
    assertThat(server.journal())
        .containsPattern("(?s)Started nginx.*Journal started")
        .doesNotContain("Stopping nginx");
  }

  @Test
  void aFullDiskRejectsWritesUntilItIsFreed() {
    server.fillDisk();
    try {
      assertThat(server.root().fail("echo more > /var/lib/capi/more")).contains("No space left");
    } finally {
      server.freeDisk();
    }
    server.root().run("echo more > /var/lib/capi/more");
  }

  @Test
  void otherHostsReachAServerByNameUnlessItIsDisconnected() throws IOException {
    Server other = SITE.start("two");
    server.disconnect();
    try {
      assertThat(other.guest().attempt(REQUEST).exitCode()).as("curl's timeout").isEqualTo(28);
    } finally {
      server.reconnect();
    }
    other.guest().eventually(REQUEST);
    try (ServerSocket listener =
        new ServerSocket(0, 1, InetAddress.getByName(DataCenter.CLIENT_ADDRESS))) {
      other.guest().run(": > /dev/tcp/client.example.com/" + listener.getLocalPort());
    }
    other.powerOff();
    try (Browser browser = new Browser(URI.create("http://capi.example.com"), SITE.clientHome())) {
      browser.open("/");
      browser.sees("h1", "It's one");
    }
  }

  @Test
  void theDebianPackageInstallsBothCommandsAndItsPurgeKeepsData() throws Exception {
    server.upload(SITE.deb(), SITE.deb().getFileName().toString());
    server.root().write("/var/lib/capi/data", "kept");
    try (Reader admin = server.admin().reader()) {
      admin.follow("packages.md", "Install the Debian package");
      assertThat(admin.type("dpkg --verify capi")).isEmpty();
      assertThat(server.guest().run("capi --version")).contains(Clusterctl.version());
      assertThat(server.guest().run("clusterctl version")).contains(Clusterctl.version());
      admin.type("du -sm *.deb /usr/lib/capi; sudo apt purge --yes capi");
    }
    assertThat(server.root().run("find /usr/lib /usr/bin -maxdepth 1 -name capi")).isEmpty();
    assertThat(server.root().read("/var/lib/capi/data")).isEqualTo("kept");
  }
}
