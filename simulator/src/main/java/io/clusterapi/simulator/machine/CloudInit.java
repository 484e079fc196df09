package io.clusterapi.simulator.machine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Boots one machine from its user data as cloud-init does: parts in order, then all boot commands,
 * files, and last the run commands. What goes wrong is in the console log; the machine stays up.
 */
final class CloudInit {
  /** There once the boot is over, so that a machine switched on again does not boot anew. */
  static final String FINISHED = "/var/lib/cloud/instance/boot-finished";

  /** cloud-init runs all of runcmd as one script, so only the last command decides its result. */
  static final String RUNCMD_FAILED =
      "cc_scripts_user.py[WARNING]: Failed to run module scripts_user (scripts in /var/lib/cloud/instance/scripts)";

  private static final int NESTING = 10;

  private final Machine machine;
  private final BootSource source;
  private final Executor executor;
  private final Consumer<String> log;
  private final BooleanSupplier poweredOn;
  private final Shell shell;
  private final Kubeadm kubeadm;
  private final List<String> nodeConfigs = new ArrayList<>();

  CloudInit(
      Machine machine,
      BootSource source,
      Kubeadm kubeadm,
      Executor executor,
      Consumer<String> log,
      BooleanSupplier poweredOn) {
    this.machine = machine;
    this.source = source;
    this.kubeadm = kubeadm;
    this.executor = executor;
    this.log = log;
    this.poweredOn = poweredOn;
    this.shell = new Shell(machine, kubeadm, executor, log, poweredOn);
  }

  /** Ends when the boot is over, whether well or badly; never exceptionally for bad user data. */
  CompletionStage<Void> boot() {
    log.accept(
        "cloud-init: booting "
            + source.name()
            + " ("
            + machine.id()
            + ") as "
            + machine.hostname());
    List<CloudConfig> configs = new ArrayList<>();
    List<String> scripts = new ArrayList<>();
    try {
      collect(source.userData(), configs, scripts, 0);
    } catch (BootFailure e) {
      // Parts before the bad one still count: cloud-init goes on with what it could read.
      log.accept("cloud-init: ERROR: " + e.getMessage());
    }
    List<Step> steps = new ArrayList<>();
    List<?> early = configs.stream().flatMap(config -> config.bootCommands().stream()).toList();
    steps.addAll(asOneScript("bootcmd", early, _ -> {}));
    for (CloudConfig config : configs) {
      steps.add(() -> writeFiles(config));
    }
    List<?> commands = configs.stream().flatMap(config -> config.runCommands().stream()).toList();
    steps.addAll(asOneScript("runcmd", commands, this::endRuncmd));
    for (String script : scripts) {
      steps.add(() -> run("script", script, new HashMap<>()));
    }
    if (!nodeConfigs.isEmpty()) {
      steps.add(this::runNodeadm);
    }
    return steps(steps, 0, new boolean[1])
        .thenAccept(failed -> {
          if (poweredOn.getAsBoolean()) {
            log.accept(failed ? "cloud-init: finished with errors" : "cloud-init: finished");
            machine.files().write(FINISHED, failed ? "with errors\n" : "\n");
          }
        });
  }

  private CompletionStage<CommandResult> runNodeadm() {
    return kubeadm
        .nodeadm(machine, nodeConfigs)
        .thenApply(result -> {
          log.accept("nodeadm: " + result.output());
          return result;
        });
  }

  /** The commands of a section share their variables, and an exit skips the remaining ones. */
  private List<Step> asOneScript(String section, List<?> commands, Consumer<CommandResult> atEnd) {
    Map<String, String> variables = new HashMap<>();
    AtomicBoolean ended = new AtomicBoolean();
    List<Step> steps = new ArrayList<>();
    for (Object command : commands) {
      boolean last = steps.size() == commands.size() - 1;
      UnaryOperator<CommandResult> noteEnd =
          result -> {
            if (last || result.exited()) {
              ended.set(true);
              atEnd.accept(result);
            }
            return result;
          };
      steps.add(() ->
          ended.get()
              ? CompletableFuture.completedFuture(CommandResult.success(""))
              : run(section, command, variables).thenApply(noteEnd));
    }
    return steps;
  }

  private void endRuncmd(CommandResult last) {
    if (!last.succeeded()) {
      log.accept(RUNCMD_FAILED);
    }
  }

  private interface Step {
    CompletionStage<CommandResult> run();
  }

  private CompletionStage<Boolean> steps(List<Step> steps, int from, boolean[] failed) {
    if (from == steps.size() || !poweredOn.getAsBoolean()) {
      return CompletableFuture.completedFuture(failed[0]);
    }
    return steps
        .get(from)
        .run()
        .thenComposeAsync(
            result -> {
              failed[0] |= !result.succeeded();
              return steps(steps, from + 1, failed);
            },
            executor);
  }

  private void collect(byte[] data, List<CloudConfig> configs, List<String> scripts, int depth) {
    if (depth > NESTING) {
      throw new BootFailure("user data includes more than " + NESTING + " levels deep");
    }
    for (UserData.Part part : UserData.parse(data)) {
      String text =
          part.template()
              ? JinjaTemplate.render(part.text(), machine, source.metadata())
              : part.text();
      switch (part.kind()) {
        case CLOUD_CONFIG -> configs.add(noted(CloudConfig.parse(text)));
        case SHELL_SCRIPT -> scripts.add(text);
        case BOOT_HOOK -> {
          log.accept("cloud-init: running boot hook");
          source.runBootHook(machine, text);
        }
        case INCLUDE -> include(text, configs, scripts, depth);
        // nodeadm reads only the user data itself, not what cloud-init includes.
        case NODE_CONFIG -> nodeConfigs.addAll(depth == 0 ? List.of(text) : List.of());
      }
    }
  }

  private CloudConfig noted(CloudConfig config) {
    if (!config.otherSections().isEmpty()) {
      log.accept(
          "cloud-init: sections noted without effect: "
              + String.join(", ", config.otherSections()));
    }
    return config;
  }

  private void include(String text, List<CloudConfig> configs, List<String> scripts, int depth) {
    for (String line : text.lines().map(String::trim).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      if (!line.startsWith("file://")) {
        throw new BootFailure("the include " + line + " cannot be fetched: only file:// can");
      }
      String path = line.substring("file://".length());
      MachineFile file =
          machine
              .files()
              .read(path)
              .orElseThrow(() -> new BootFailure("the include " + line + " does not exist"));
      collect(file.content(), configs, scripts, depth + 1);
    }
  }

  private CompletionStage<CommandResult> writeFiles(CloudConfig config) {
    for (CloudConfig.FileEntry entry : config.files()) {
      MachineFile file = entry.writeTo(machine.files());
      log.accept("cloud-init: wrote " + entry.path() + " (" + file + ")");
    }
    return CompletableFuture.completedFuture(CommandResult.success(""));
  }

  @SuppressWarnings("unchecked")
  private CompletionStage<CommandResult> run(
      String section, Object command, Map<String, String> variables) {
    CompletionStage<CommandResult> running =
        command instanceof String text
            ? shell.script(text, variables)
            : shell.command((List<String>) command);
    return running.thenApply(result -> {
      if (!result.succeeded()) {
        log.accept("cloud-init: ERROR: a " + section + " command ended with " + result.exitCode());
      }
      return result;
    });
  }
}
