package io.clusterapi.clusterctl.command.stack;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Terminal;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code bootstrap}: hands over to the launcher, which has the programs of a management plane. */
@Command(
    name = "bootstrap",
    footer = {
      "",
      "This command needs the script named capi."
          + " It looks for the script in $CAPI_HOME if that is set, and otherwise in the release"
          + " package that contains clusterctl."
    })
public final class Bootstrap implements Callable<Integer> {
  private final Terminal terminal;

  @Spec private CommandSpec spec;

  @Mixin
  @SuppressWarnings("unused") // For help, completion and usage errors; the launcher reads them.
  private BootstrapOptions options;

  Bootstrap(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException, URISyntaxException {
    Path launcher = home().resolve("capi");
    if (!Files.isRegularFile(launcher)) {
      throw new Failure(
          "bootstrap needs the capi script from the release package, but did not find it.",
          "Set CAPI_HOME to the directory of the unpacked release package, or of a Git checkout of"
              + " this project.");
    }
    List<String> command = new ArrayList<>(List.of(launcher.toString()));
    command.addAll(spec.root().commandLine().getParseResult().expandedArgs());
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(terminal.workingDirectory().toAbsolutePath().toFile())
            .inheritIO();
    builder.environment().putAll(terminal.environment());
    try {
      Process process = builder.start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
      return process.waitFor();
    } catch (IOException e) {
      throw new Failure(e.getMessage(), "Check that you have permission to run " + launcher + ".");
    }
  }

  /**
   * The jar is in {@code clusterctl} of a package, and in {@code clusterctl/target} of a checkout.
   */
  private Path home() throws URISyntaxException {
    String named = terminal.environment().getOrDefault("CAPI_HOME", "");
    if (!named.isEmpty()) {
      return terminal.workingDirectory().resolve(named).toAbsolutePath();
    }
    Path folder =
        Path.of(Bootstrap.class.getProtectionDomain().getCodeSource().getLocation().toURI())
            .getParent();
    return folder.resolve(folder.endsWith("target") ? "../.." : "..").normalize();
  }
}
