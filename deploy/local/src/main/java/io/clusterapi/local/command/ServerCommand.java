package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.install.PlaneLevel;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Installer;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.server.Membership;
import io.clusterapi.local.server.ServerJoin;
import io.clusterapi.local.terminal.SecretInput;
import io.clusterapi.local.terminal.ShellWord;
import io.clusterapi.local.terminal.Terminal;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "server",
    description = "Adds, lists and removes the servers of an installation.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true)
final class ServerCommand {
  @ParentCommand private Capi capi;

  @Command(
      name = "invite",
      description =
          "Writes this installation's settings and keys into an encrypted join file for new"
              + " servers, and prints the key that decrypts the file.",
      mixinStandardHelpOptions = true)
  void invite(@Parameters(paramLabel = "FILE", description = "The file to create.") Path file) {
    String key =
        new ServerJoin(installation(), InstallCommand.steps(), Terminal::error).invite(file);
    Terminal.error(
        ("Wrote %s. Anyone who has this file and its key has full access to the installation."
                + " Copy the file to each new server, and run there:%n  sudo capi server join %s --address ADDRESS")
            .formatted(file, ShellWord.of(file.getFileName())));
    capi.terminal().line(key);
  }

  @Command(
      name = "join",
      description = "Installs this package as an additional server of an installation.",
      mixinStandardHelpOptions = true)
  void join(
      @Parameters(paramLabel = "FILE", description = "The join file written by capi server invite.")
          Path file,
      @Option(
              names = "--address",
              required = true,
              paramLabel = "ADDRESS",
              description =
                  "Address at which the other servers reach this one (capi.local.server-address).")
          String address,
      @Option(
              names = "--key-file",
              paramLabel = "FILE",
              description =
                  "File that contains the join file's key, or /dev/stdin. Default: prompt for the key.")
          Path keyFile) {
    Installation installation = installation();
    Release release = InstallCommand.release(capi);
    String key = SecretInput.read(keyFile, "--key-file", "key of the join file");
    try (StackRecords.Lock _ = installation.lock()) {
      InstallPlan plan =
          new ServerJoin(installation, InstallCommand.steps(), capi.terminal()::line)
              .prepare(release, file, key, address);
      new Installer(installation, InstallCommand.steps(), capi.terminal()::line).apply(plan);
      // This call reaches each service's leader, so it proves that they accept this server's keys.
      new PlaneLevel(ApiClient.of(plan.options().state().adminKubeconfig())).read();
      InstallCommand.finish(plan, capi.terminal());
    }
    capi.terminal().line("This server has joined. Add it to your load balancer.");
  }

  @Command(
      name = "list",
      description =
          "Lists all servers. Exits with 1 if one is not ready, or if their keys or providers differ.",
      mixinStandardHelpOptions = true)
  int list() {
    return new Membership(installation(), capi.terminal()::line).show() ? 0 : 1;
  }

  @Command(
      name = "remove",
      description =
          "Removes a lost or uninstalled server from the installation."
              + " If that server comes back online, its services stop.",
      mixinStandardHelpOptions = true)
  void remove(
      @Parameters(
              paramLabel = "ADDRESS",
              description = "The server's address, as shown by capi server list.")
          String address) {
    new Membership(installation(), capi.terminal()::line).remove(address);
  }

  private Installation installation() {
    capi.server().requireRoot();
    return capi.server();
  }
}
