package io.clusterapi.clusterctl.command.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.access.ProgramAccount;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.AccessKinds;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code get account}. */
@Command(
    name = "account",
    description =
        "Prints a kubeconfig for the management API, with an expiring ServiceAccount token.",
    footer = {"", "Example:", "  clusterctl get account ci -n team-a --role edit > ci.kubeconfig"})
final class GetAccount implements Runnable {
  private final Terminal terminal;

  @Mixin private Management management;

  @Parameters(paramLabel = "NAME", description = "Name of the ServiceAccount.")
  private String name;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description =
          "Role to grant: view, edit, admin, or a Role in the namespace. Creates the ServiceAccount and its RoleBinding if they are missing.")
  private String role;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      defaultValue = "1h",
      converter = Seconds.class,
      description = "Lifetime of the token, from 10m to 366d. Default: 1h.")
  private int seconds;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description =
          "URL at which the client reaches the management API. Default: the server in your kubeconfig.")
  private URI server;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "kubeconfig",
      description =
          "Output format: kubeconfig, flux or argocd."
              + " The last two print the Secret with which Flux or Argo CD connects. Default: kubeconfig.")
  private String output;

  GetAccount(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (seconds < AccessKinds.SHORTEST_TOKEN.toSeconds()
        || seconds > AccessKinds.LONGEST_TOKEN.toSeconds()) {
      throw new Failure(
          "--duration is %d seconds, which is outside the allowed range.".formatted(seconds),
          "Specify a duration from 10m to 366d.");
    }
    if (server != null && !("https".equals(server.getScheme()) && server.getHost() != null)) {
      throw new Failure(
          "--server is " + server + ", which is not a valid HTTPS URL.",
          "Specify a URL such as https://HOST:PORT.");
    }
    ProgramAccount.Format format =
        Stream.of(ProgramAccount.Format.values())
            .filter(known -> known.name().equalsIgnoreCase(output))
            .findFirst()
            .orElseThrow(() ->
                new Failure(
                    "--output is " + output + ", which is not a supported format.",
                    "Choose kubeconfig, flux or argocd."));
    Kubeconfig own = management.read(terminal);
    String namespace = management.namespace(own);
    ProgramAccount account = new ProgramAccount(ApiClient.of(own, terminal::warn), namespace, name);
    if (role != null) {
      account.ensure(role);
    }
    Kubeconfig external = own.forOtherHosts();
    JsonNode status = account.requestToken(seconds);
    terminal
        .data()
        .print(
            account.describe(
                server == null || server.equals(external.server()) ? external : own,
                Optional.ofNullable(server),
                status,
                format));
    terminal.data().flush();
  }
}
