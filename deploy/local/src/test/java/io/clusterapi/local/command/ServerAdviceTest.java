package io.clusterapi.local.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.ScriptedHost;
import io.clusterapi.local.install.Systemd;
import io.clusterapi.local.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that root is told to run on a server with the Debian package. */
class ServerAdviceTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private InstallLayout layout;
  private Capi capi;

  @BeforeEach
  void unpack(@TempDir Path root) throws IOException {
    layout = new InstallLayout(root.toRealPath());
    Files.createDirectories(layout.systemPackage().resolve("programs"));
    capi =
        new Capi(
            layout.systemPackage(),
            new Terminal(new PrintStream(out, true, UTF_8), false, false, 80, 24),
            new Installation(layout, new ScriptedHost(_ -> {})));
  }

  @Test
  void withoutAnInstallationRootIsToldToInstall() {
    assertThat(fail("status")).contains("sudo capi install").doesNotContain("capi up");
    assertThat(fail("kubeconfig")).contains("sudo capi install").doesNotContain("capi up");
  }

  @Test
  void aKubeconfigInTheHomeOfRootNeedsSudo() {
    StateFolder.writePrivately(layout.units().resolve(Systemd.TARGET), "");

    assertThat(capi.kubectl(Path.of("/root/demo.kubeconfig")))
        .isEqualTo("sudo kubectl --kubeconfig /root/demo.kubeconfig");
  }

  @Test
  void aRestoreNamesAMissingBackupAndChangesNothing() {
    Path passphrase = layout.root().resolve("passphrase");
    StateFolder.writePrivately(passphrase, "correct horse battery");
    Path backup = layout.root().resolve("lost.capi");

    assertThat(fail("install", "--restore", backup + "", "--passphrase-file", passphrase + ""))
        .contains("There is no file " + backup);
    assertThat(layout.configuration()).doesNotExist();
  }

  private String fail(String... arguments) {
    out.reset();
    assertThat(Capi.commandLine(capi).setErr(new PrintWriter(out, true, UTF_8)).execute(arguments))
        .as(() -> out.toString(UTF_8))
        .isEqualTo(1);
    return out.toString(UTF_8);
  }
}
