package io.clusterapi.e2e.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.compatibility.LastRelease;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.distribution.DebianPackage;
import io.clusterapi.local.distribution.Distribution;
import io.clusterapi.local.distribution.PackageListing;
import io.clusterapi.local.distribution.Platform;
import io.clusterapi.local.install.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Servers on one network, with the test's own network namespace as a client host. Register it in a
 * static field with {@code @RegisterExtension}: the servers then last as long as the test class.
 * Their journals are saved in {@code target/journals}.
 */
final class DataCenter implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
  static final String DOMAIN = "example.com";
  private static final String SUBNET = "192.168.77.";

  /** Where servers reach what the test itself listens on. Its name is client.example.com. */
  static final String CLIENT_ADDRESS = SUBNET + 1;

  private static final String NETWORK = "servers";
  private static final int PRINTED_JOURNAL_LINES = 80;

  private final List<Server> servers = new ArrayList<>();
  private final Map<String, String> addresses = new LinkedHashMap<>();
  private Path hostsFile;
  private String originalHosts;
  private Path directory;
  private Path deb;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    String hosts = System.getenv("CAPI_TEST_HOSTS");
    assumeTrue(hosts != null, "needs a container engine of its own: run it with e2e/real-lane");
    hostsFile = Path.of(hosts);
    originalHosts = Files.readString(hostsFile);
    // The engine's directory is removed even if this JVM is killed.
    directory = Files.createTempDirectory(hostsFile.getParent(), "servers-");
    Files.createDirectory(shared());
    Files.createDirectory(clientHome());
    Commands.run(new ProcessBuilder(Settings.root().resolve("e2e/server-image").toString()));
    Podman.run("network", "create", "--disable-dns", "--subnet=" + SUBNET + "0/24", NETWORK);
    // The bridge has this address too, but exists only while a server runs.
    client().run("ip address replace %s/32 dev lo".formatted(CLIENT_ADDRESS));
    resolve("client." + DOMAIN, CLIENT_ADDRESS);
  }

  /** Boots the server NAME.example.com. */
  Server start(String name) throws IOException {
    return start(name, Optional.empty());
  }

  /** Boots a server that has a file system of this size at /var/lib/capi. */
  Server startWithDisk(String name, int megabytes) throws IOException {
    return start(name, Optional.of(DataDisk.create(directory.resolve(name + ".img"), megabytes)));
  }

  private Server start(String name, Optional<DataDisk> disk) throws IOException {
    int number = 11 + servers.size();
    Server server = new Server(name, SUBNET + number, shared(), disk);
    resolve(server.hostName() + " " + name, server.address());
    List<String> create =
        Podman.command(
            "create",
            "--name=" + name,
            "--hostname=" + name,
            "--pull=never",
            "--privileged",
            "--systemd=false",
            "--tmpfs=/run:mode=755",
            "--shm-size=1g",
            "--network=" + NETWORK,
            "--ip=" + server.address(),
            "--mac-address=02:00:00:00:00:%02x".formatted(number),
            "--dns=none",
            "--no-hosts",
            "--volume=%s:/etc/hosts:ro".formatted(hostsFile),
            "--volume=%s:%1$s".formatted(shared()));
    disk.ifPresent(data -> create.add("--volume=" + data.volume() + ":" + DataDisk.MOUNT_POINT));
    create.add("localhost/capi/server:latest");
    Commands.run(new ProcessBuilder(create));
    servers.add(server);
    server.powerOn();
    return server;
  }

  /** Points a name at an address on all hosts, in place of its earlier address. */
  void resolve(String name, String address) throws IOException {
    addresses.put(name, address);
    StringBuilder lines = new StringBuilder(originalHosts);
    addresses.forEach((host, target) -> lines.append("%n%s %s%n".formatted(target, host)));
    Files.writeString(hostsFile, lines);
  }

  /** A shell on the client host, with this machine's programs and this build's clusterctl. */
  Login client() {
    String path = Settings.root().resolve("clusterctl") + ":" + System.getenv("PATH");
    return new Login(
        "client",
        List.of(
            "env",
            "--chdir=" + clientHome(),
            "--unset=KUBECONFIG",
            "HOME=" + clientHome(),
            "PATH=" + path),
        shared());
  }

  Path clientHome() {
    return directory.resolve("client");
  }

  /** A directory that all hosts have at the same path. Only root can write to it. */
  Path shared() {
    return directory.resolve("shared");
  }

  /** The Debian package of the programs as they were last built, in the shared directory. */
  Path deb() throws IOException {
    if (deb == null) {
      String released = System.getProperty("capi.e2e.deb");
      deb = released == null ? debWith(Map.of()) : share(Path.of(released));
    }
    return deb;
  }

  private Path share(Path file) throws IOException {
    return Files.copy(file, shared().resolve(file.getFileName()));
  }

  /** The package of another build, in which these files are added or replaced by these texts. */
  Path debWith(Map<String, String> files) throws IOException {
    Distribution distribution = new Distribution(Settings.root(), Clusterctl.version());
    PackageListing listing = distribution.list(Platform.LINUX_AMD64);
    for (Map.Entry<String, String> file : files.entrySet()) {
      listing.add(file.getValue().getBytes(UTF_8), file.getKey());
    }
    listing.addBuildId();
    Path output = Files.createDirectory(shared().resolve("build-" + UUID.randomUUID()));
    return new DebianPackage(Clusterctl.version(), Platform.LINUX_AMD64)
        .writeUncompressed(listing, output);
  }

  /** The Debian package of the last release, as that release's own code writes it. */
  Path debOfLastRelease() throws IOException {
    Path checkout = LastRelease.build();
    Path output = Files.createDirectory(shared().resolve("last-release"));
    Path program =
        Files.writeString(
            directory.resolve("Pack.java"),
            """
            import io.clusterapi.clusterctl.command.Clusterctl;
            import io.clusterapi.local.distribution.*;

            void main(String[] paths) throws IOException {
              var files = new Distribution(Path.of(paths[0]), Clusterctl.version()).list(Platform.LINUX_AMD64);
              new DebianPackage(Clusterctl.version(), Platform.LINUX_AMD64).writeUncompressed(files, Path.of(paths[1]));
            }
            """);
    Commands.run(
        new ProcessBuilder(
            JavaCommand.program(),
            "--class-path",
            "%1$s/capi-local.jar:%1$s/lib/*".formatted(checkout.resolve("deploy/local/target")),
            program.toString(),
            checkout.toString(),
            output.toString()));
    return SystemFiles.list(output).getFirst();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    printJournalsOnFailure(context);
  }

  private void printJournalsOnFailure(ExtensionContext context) {
    if (context.getExecutionException().isPresent()) {
      for (Server server : servers) {
        List<String> lines = server.journal().lines().toList();
        System.out.println("The end of the journal of " + server.hostName());
        lines.stream()
            .skip(Math.max(0, lines.size() - PRINTED_JOURNAL_LINES))
            .forEach(System.out::println);
      }
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (directory == null) {
      return;
    }
    printJournalsOnFailure(context);
    Path journals =
        Files.createDirectories(
            Path.of("target/journals", context.getRequiredTestClass().getSimpleName()));
    for (Server server : servers) {
      Files.writeString(journals.resolve(server.hostName() + ".log"), server.journal());
      server.remove();
    }
    Podman.run("network", "rm", "--force", NETWORK);
    // The engine would not give the subnet to the next class.
    client().attempt("ip address delete %s/32 dev lo".formatted(CLIENT_ADDRESS));
    Files.writeString(hostsFile, originalHosts);
    Commands.run(new ProcessBuilder("rm", "-rf", "--one-file-system", directory.toString()));
  }
}
