package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A server is removed while it is disconnected, and then returns. */
@Tag("real")
@Tag("long")
class RemovedServerTest {
  private static final String SETTINGS = "/etc/capi/capi.properties";
  private static final String ALL_FIVE_UNITS_FAILED =
      "test $(systemctl list-units --failed --no-legend 'capi-*' | wc -l) = 5";

  @RegisterExtension static final DataCenter site = new DataCenter();

  @Test
  void noProcessRunsUntilItJoinsAgain(@TempDir Path directory) throws Exception {
    Server one = site.start("one");
    Server two = site.start("two");
    String file = site.shared().resolve("capi.join").toString();
    String join =
        "capi server join %1$s --key-file %1$s.key --address %2$s".formatted(file, two.address());
    try (CompanyServers company = new CompanyServers(site, directory)) {
      String page = Files.readString(Settings.root().resolve("docs/guide/high-availability.md"));
      company.writeCredentials(one.root());
      one.root()
          .write(
              SETTINGS,
              one.root().read(SETTINGS)
                  + page.replaceFirst("(?s).*?```properties\n(.*?)```.*", "$1"));
      one.root().run("dpkg -i " + site.deb());
      // On port 443, the gateway has a capability that the other processes lack.
      one.root()
          .run(
              "capi install --cloud real --url https://capi.example.com --set capi.local.server-address="
                  + one.address());
      one.root().run("capi server invite %1$s > %1$s.key".formatted(file));
      two.root().run("dpkg -i %s; %s".formatted(site.deb(), join));

      two.disconnect();
      one.root().run("capi server remove " + two.address());
      two.reconnect();

      two.root().eventually(ALL_FIVE_UNITS_FAILED);
      two.root().fail("pgrep -u capi");
      two.reboot();
      two.root().eventually(ALL_FIVE_UNITS_FAILED);
      assertThat(two.root().fail("capi status")).contains("was removed");
      assertThat(two.root().fail("capi install")).contains("was removed");
      assertThat(one.root().run("capi server list")).doesNotContain(two.address());

      two.root().run(join);
      assertThat(one.root().run("capi server list")).contains(two.address());
    }
  }
}
