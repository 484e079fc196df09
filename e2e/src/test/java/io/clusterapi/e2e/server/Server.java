package io.clusterapi.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A Debian server: a container from {@code e2e/server-image}, with systemd as its first process.
 */
final class Server {
  private static final String BALLAST = DataDisk.MOUNT_POINT + "/.ballast";

  private final String name;
  private final String address;
  private final Path shared;
  private final Optional<DataDisk> disk;

  Server(String name, String address, Path shared, Optional<DataDisk> disk) {
    this.name = name;
    this.address = address;
    this.shared = shared;
    this.disk = disk;
  }

  /** The fully qualified name, which every host resolves. */
  String hostName() {
    return name + "." + DataCenter.DOMAIN;
  }

  String address() {
    return address;
  }

  Login root() {
    return login("root", "/root");
  }

  /** A user who may use sudo without a password. */
  Login admin() {
    return login("admin", "/home/admin");
  }

  /** A user without any privilege. */
  Login guest() {
    return login("guest", "/home/guest");
  }

  /** The user of an installation's processes. */
  Login serviceUser() {
    return login("capi", "/var/lib/capi");
  }

  private Login login(String user, String home) {
    List<String> command = Podman.command("exec", "--interactive", "--workdir=" + home, name);
    command.addAll(
        List.of(
            "setpriv",
            "--reuid=" + user,
            "--regid=" + user,
            "--init-groups",
            "--inh-caps=-all",
            "--reset-env"));
    return new Login(user + "@" + name, command, shared);
  }

  /** Copies a file or directory to this path, for admin. A relative path starts in admin's home. */
  void upload(Path source, String target) {
    Path staged = source;
    if (!source.startsWith(shared)) {
      staged = shared.resolve("upload-" + UUID.randomUUID());
      Commands.run(new ProcessBuilder("cp", "-aH", source.toString(), staged.toString()));
    }
    root().run("cd ~admin; cp -aT '%s' '%s'; chown -R admin: '%2$s'".formatted(staged, target));
  }

  /** Starts the server. Its services may still be starting when this returns. */
  void powerOn() {
    Podman.run("start", name);
    root().eventually("systemctl is-active basic.target");
  }

  /**
   * Cuts the power. No process stops cleanly, no peer sees its connection closed, and a data disk
   * loses what was not flushed. The root file system loses nothing.
   */
  void powerOff() throws IOException {
    disconnect();
    if (disk.isPresent()) {
      Podman.run("pause", name);
      disk.get().snapshot();
      // A paused process cannot be killed.
      Podman.run("unpause", name);
    }
    Podman.run("stop", "--time=0", name);
    if (disk.isPresent()) {
      disk.get().revert();
    }
  }

  /** Cuts the power, and starts the server with the same disks and address. */
  void reboot() throws IOException {
    powerOff();
    powerOn();
  }

  /** Drops every packet from and to other hosts. Processes and logins keep running. */
  void disconnect() {
    root().run("iptables -A INPUT -i eth0 -j DROP; iptables -A OUTPUT -o eth0 -j DROP");
  }

  void reconnect() {
    root().run("iptables --flush");
  }

  /** Takes all free space of the data disk. */
  void fillDisk() {
    assertThat(disk).as("the data disk of %s", name).isPresent();
    // fallocate takes most of the space without writing it, and cat takes the last blocks.
    assertThat(root().fail("fallocate -l 1T %s || cat /dev/zero >> %1$s".formatted(BALLAST)))
        .contains("cat: write error: No space left on device");
  }

  void freeDisk() {
    root().run("rm " + BALLAST);
  }

  /** The journal of all boots, or the engine's error if the server is off. */
  String journal() {
    return root().execute("journalctl", "--no-pager", "--no-hostname", "--merge", "--all").output();
  }

  void remove() {
    Podman.run("rm", "--force", "--time=0", name);
    disk.ifPresent(data -> Podman.run("volume", "rm", "--force", data.volume()));
  }
}
