package io.clusterapi.simulator.machine;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Boots a Windows machine as cloudbase-init does on Azure. It takes one plain cloud-config, writes
 * its files, and runs its runcmd as a script of cmd.exe. Only kubeadm and echo have an effect.
 */
record CloudbaseInit(
    Machine machine, Shell shell, Consumer<String> log, BooleanSupplier poweredOn) {
  private static final String TEMPLATE = "## template: jinja\n";
  private static final Pattern ECHO = Pattern.compile("echo ([^>]*)> *([^>\\s]+)");
  private static final Set<String> OF_LINUX =
      Set.of("sh", "bash", "sudo", "cat", "chmod", "rm", "sed", "systemctl", "test", "touch");

  CompletionStage<Void> boot(byte[] userData) {
    CompletionStage<Boolean> script = CompletableFuture.completedFuture(true);
    try {
      CloudConfig config = read(new String(userData, StandardCharsets.UTF_8));
      if (!config.bootCommands().isEmpty()) {
        log.accept("cloudbase-init: ERROR: bootcmd is not supported");
      }
      config.files().forEach(file -> file.writeTo(machine.files()));
      for (Object command : config.runCommands()) {
        for (String line : text(command).lines().toList()) {
          script = script.thenCompose(_ -> runLine(line));
        }
      }
    } catch (BootFailure e) {
      log.accept("cloudbase-init: ERROR: " + e.getMessage());
    }
    return script.thenRun(() -> {
      if (poweredOn.getAsBoolean()) {
        log.accept("cloudbase-init: finished");
        machine.files().write(CloudInit.FINISHED, "\n");
      }
    });
  }

  private CloudConfig read(String data) {
    String text =
        data.startsWith(TEMPLATE)
            ? JinjaTemplate.render(data.substring(TEMPLATE.length()), machine, Map.of())
            : data;
    if (!text.startsWith("#cloud-config")) {
      throw new BootFailure("the user data is no plain cloud-config");
    }
    return CloudConfig.parse(text, CloudbaseInit::path);
  }

  /** A path without a drive is on C:, and neither the case nor the kind of slash matters. */
  private static String path(String given) {
    return given
        .toLowerCase(Locale.ROOT)
        .replace('\\', '/')
        .replaceFirst("^c:", "")
        .replaceFirst("^[a-z]:", "/$0");
  }

  private static String text(Object command) {
    return command instanceof List<?> words
        ? words.stream().map(String::valueOf).collect(Collectors.joining(" "))
        : command.toString();
  }

  private CompletionStage<Boolean> runLine(String line) {
    CompletionStage<Boolean> chain = CompletableFuture.completedFuture(true);
    for (String command : line.split("&&", -1)) {
      chain =
          chain.thenCompose(succeeded ->
              succeeded && poweredOn.getAsBoolean()
                  ? run(command.strip())
                  : CompletableFuture.completedFuture(false));
    }
    return chain;
  }

  /** Single quotes mean nothing to cmd.exe, so they reach the program. */
  private CompletionStage<Boolean> run(String command) {
    List<String> words = List.of(command.replace("\"", "").split("\\s+", -1));
    String program = words.getFirst();
    if (program.equals("kubeadm")) {
      return shell.command(words).thenApply(CommandResult::succeeded);
    }
    if (OF_LINUX.contains(program) || program.startsWith("/")) {
      return fail("Windows has no command " + program);
    }
    Matcher echo = ECHO.matcher(command);
    if (echo.matches() && path(echo.group(2)).startsWith("/")) {
      String file = path(echo.group(2));
      if (machine.files().list(file.substring(0, file.lastIndexOf('/') + 1)).isEmpty()) {
        return fail("the folder of " + file + " does not exist");
      }
      machine.files().write(file, echo.group(1) + "\r\n");
    } else {
      log.accept("+ " + program + " (noted, not run)");
    }
    return CompletableFuture.completedFuture(true);
  }

  private CompletionStage<Boolean> fail(String why) {
    log.accept("cloudbase-init: ERROR: " + why);
    return CompletableFuture.completedFuture(false);
  }
}
