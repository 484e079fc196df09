package io.clusterapi.clusterctl.command.stack;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.ConfigOption;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.foreign.ClusterctlConfig;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.clusterctl.install.Choices;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code config}. */
@Command(
    name = "config",
    description = "Shows what this clusterctl can install.",
    subcommands = Config.Repositories.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Config implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "repositories",
      description = {
        "Lists the providers and their manifests.",
        "This project's providers are built into clusterctl. Foreign (third-party) providers are downloaded from their URLs. Changes nothing."
      })
  static final class Repositories implements Runnable {
    private static final String ROW = "%-20s %-24s %-9s %s%n";
    private static final String SOURCE = "built-in";

    private final Terminal terminal;

    @Mixin private ConfigOption config;

    @Option(
        names = {"-o", "--output"},
        paramLabel = "text|yaml",
        defaultValue = "text",
        description = "Output format. Default: text.")
    private String output;

    Repositories(Terminal terminal) {
      this.terminal = terminal;
    }

    private record Provider(String name, String type, String url, String file) {
      Provider(String name, String type, String file) {
        this(name, type, SOURCE, file);
      }
    }

    @Override
    public void run() {
      List<Provider> providers = new ArrayList<>();
      providers.add(new Provider("cluster-api", "CoreProvider", "base"));
      providers.add(new Provider("kubeadm", "BootstrapProvider", "base"));
      providers.add(new Provider("kubeadm", "ControlPlaneProvider", "base"));
      Choices.PROVIDERS.forEach(name ->
          providers.add(
              new Provider(name, "InfrastructureProvider", "components/provider-" + name)));
      for (ClusterctlConfig.Entry entry : config.read(terminal).providers()) {
        int file = entry.url().lastIndexOf('/') + 1;
        if (providers.stream()
            .noneMatch(
                known -> known.name().equals(entry.name()) && known.type().equals(entry.type()))) {
          providers.add(
              new Provider(
                  entry.name(),
                  entry.type(),
                  entry.url().substring(0, file),
                  entry.url().substring(file)));
        }
      }
      switch (output) {
        case "text" -> {
          terminal.out().printf(ROW, "NAME", "TYPE", "URL", "FILE");
          providers.forEach(
              one -> terminal.out().printf(ROW, one.name(), one.type(), one.url(), one.file()));
        }
        case "yaml" -> {
          ArrayNode list = JsonNodeFactory.instance.arrayNode();
          providers.forEach(one ->
              list.addObject()
                  .put("File", one.file())
                  .put("Name", one.name())
                  .put("ProviderType", one.type())
                  .put("URL", one.url()));
          YamlText.of(List.of(list)).lines().forEach(terminal.data()::println);
        }
        default ->
            throw new Failure(
                "The output format \"" + output + "\" does not exist.", "Use -o text or yaml.");
      }
    }
  }
}
