package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.command.cluster.DeleteCluster;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.command.stack.HostOptions;
import io.clusterapi.clusterctl.command.stack.ProviderOptions;
import io.clusterapi.clusterctl.command.stack.Version;
import io.clusterapi.clusterctl.foreign.ProviderRequest;
import io.clusterapi.clusterctl.foreign.ProviderType;
import io.clusterapi.clusterctl.install.Remover;
import io.clusterapi.clusterctl.install.Text;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code delete}. */
@Command(
    name = "delete",
    description = {
      "Deletes providers, the management plane, or a cluster.",
      "Without the subcommand \"cluster\", deletes the services that clusterctl init installed,"
          + " but no cloud resources. The command fails if those services still manage clusters."
          + " Stored objects and keys are kept unless you add --include-crd or --include-namespace."
    },
    subcommands = DeleteCluster.class,
    abbreviateSynopsis = true)
final class Delete implements Runnable {
  private final Terminal terminal;

  @Spec private CommandSpec spec;
  @Mixin private HostOptions host;
  @Mixin private ProviderOptions providers;

  @Option(names = "--all", description = "Deletes all services.")
  private boolean all;

  @Option(
      names = "--include-crd",
      description =
          "With --all, also deletes the volumes of Kafka and PostgreSQL, which contain all stored objects. With a foreign (third-party) provider, also deletes its CRDs.")
  private boolean data;

  @Option(
      names = "--include-namespace",
      description =
          "With --all, also deletes the namespace capi-system and everything in it, including volumes and keys. With a foreign provider, also deletes its namespace.")
  private boolean namespace;

  @Option(
      names = "--orphan-clusters",
      description =
          "Deletes the services even if they still manage clusters, or if that cannot be checked."
              + " The clusters keep running, but are no longer repaired.")
  private boolean orphan;

  Delete(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (spec.commandLine().getParseResult().matchedOptions().isEmpty()) {
      spec.commandLine().usage(terminal.data());
      return;
    }
    ProviderOptions.Named named = providers.check();
    if (all != named.none()) {
      throw Text.failure(
          all
              ? "--all cannot be combined with provider names."
              : "You have not specified what to delete.",
          "Specify either --all or --infrastructure NAME.");
    }
    if (all) {
      new Remover(host.connect(terminal), orphan).removeAll(Version.read(), data, namespace);
    } else if (named.core() || named.kubeadm()) {
      throw Text.failure(
          "--core, --bootstrap and --control-plane refer to services that all other"
              + " services depend on.",
          "To delete all services of the management plane, use --all.");
    } else {
      removeProviders(named);
    }
  }

  private void removeProviders(ProviderOptions.Named named) {
    Remover remover = new Remover(host.connect(terminal), orphan);
    List<ProviderRequest> foreign = new ArrayList<>(named.foreign());
    List<String> own = new ArrayList<>();
    for (String name : named.infrastructure()) {
      ProviderRequest request = ProviderRequest.parse(ProviderType.INFRASTRUCTURE, name);
      if (remover.isForeign(request)) {
        foreign.add(request);
      } else {
        own.add(name);
      }
    }
    for (ProviderRequest request : foreign) {
      if (!remover.isForeign(request)) {
        throw Text.failure(
            "%s specifies the provider %s, but clusterctl has not installed that provider."
                .formatted(request.option(), request.name()),
            "The ConfigMaps capi-foreign-* in capi-system list the installed foreign providers.");
      }
    }
    if (!own.isEmpty() && (data || namespace)) {
      throw Text.failure(
          ("For a built-in provider, %s can be used only together with --all, because the built-in"
                  + " providers share one namespace and one database.")
              .formatted(data ? "--include-crd" : "--include-namespace"),
          "To delete only the provider, omit --include-crd and --include-namespace.");
    }
    remover.removeProviders(Version.read(), own, foreign, data, namespace);
  }
}
