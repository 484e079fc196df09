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
      "With options, deletes the services that init installed, but no cloud resources. The command fails while those services manage clusters. Stored objects and keys are kept unless you add --include-crd or --include-namespace."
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
          "Continues even if clusters exist or might exist. They keep running, but are no longer repaired.")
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
              : "No option specifies what to delete.",
          "Specify either --all or --infrastructure NAME.");
    }
    if (all) {
      new Remover(host.connect(terminal), orphan).removeAll(Version.read(), data, namespace);
    } else if (named.core() || named.kubeadm()) {
      throw Text.failure(
          "--core, --bootstrap and --control-plane refer to services that all other"
              + " services depend on.",
          "Delete them together with --all.");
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
            "%s names %s, which clusterctl has not installed."
                .formatted(request.option(), request.name()),
            "The ConfigMaps capi-foreign-* in capi-system list the installed foreign providers.");
      }
    }
    if (!own.isEmpty() && (data || namespace)) {
      throw Text.failure(
          "%s needs --all: the providers share one namespace and one database."
              .formatted(data ? "--include-crd" : "--include-namespace"),
          "Omit the option to delete only the provider.");
    }
    remover.removeProviders(Version.read(), own, foreign, data, namespace);
  }
}
