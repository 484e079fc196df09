package io.clusterapi.simulator.machine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs commands on a simulated machine. kubeadm is run for real; a few file commands act on the
 * machine's files; every other command is only noted, and ends with 0 unless it runs a file that is
 * not there. A script with compound commands runs only if it restores etcd, and then with {@link
 * RestorePrograms}.
 */
final class Shell {
  private static final Set<String> IMAGE_FOLDERS =
      Set.of("/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/", "/usr/local/bin/", "/usr/local/sbin/");

  /** A script that is one line with one {@code if} around one list of commands. */
  private static final Pattern CONDITIONAL = Pattern.compile("if ([^;\\n]+); then ([^;\\n]+); fi");

  private static final String RESTORE = "snapshot restore";
  private static final List<String> NO_ARGUMENTS = List.of("sh");
  private static final int NOT_FOUND = 127;
  private static final int KILLED = 137;

  private final Machine machine;
  private final Kubeadm kubeadm;
  private final Executor executor;
  private final Consumer<String> log;
  private final BooleanSupplier poweredOn;

  Shell(
      Machine machine,
      Kubeadm kubeadm,
      Executor executor,
      Consumer<String> log,
      BooleanSupplier poweredOn) {
    this.machine = machine;
    this.kubeadm = kubeadm;
    this.executor = executor;
    this.log = log;
    this.poweredOn = poweredOn;
  }

  /** Runs a script text; its exit code is that of the last command that ran. */
  CompletionStage<CommandResult> script(String text) {
    return script(text, 0);
  }

  /** Runs a script text that reads and sets these variables. */
  CompletionStage<CommandResult> script(String text, Map<String, String> variables) {
    return script(text, variables, NO_ARGUMENTS, 0);
  }

  /** Runs one command given as its arguments. */
  CompletionStage<CommandResult> command(List<String> arguments) {
    // An exit in a script that the command starts ends only that script.
    return arguments.getFirst().equals("exit")
        ? script(String.join(" ", arguments))
        : execute(arguments, 0)
            .thenApply(result -> new CommandResult(result.exitCode(), result.output()));
  }

  private CompletionStage<CommandResult> script(String text, int depth) {
    return script(text, new HashMap<>(), NO_ARGUMENTS, depth);
  }

  private CompletionStage<CommandResult> script(
      String text, Map<String, String> variables, List<String> arguments, int depth) {
    if (depth > ScriptRun.NESTING) {
      return done(
          ScriptRun.BROKEN, "scripts call each other more than " + ScriptRun.NESTING + " deep");
    }
    Matcher conditional = CONDITIONAL.matcher(text.strip());
    if (conditional.matches() && isUnderstood(conditional.group(1))) {
      return script(conditional.group(1), variables, arguments, depth + 1)
          .thenCompose(test ->
              test.succeeded()
                  ? script(conditional.group(2), variables, arguments, depth + 1)
                  : done(0, ""));
    }
    Optional<NodeTools> tools = kubeadm.tools().filter(_ -> text.contains(RESTORE));
    List<ShellScript.Step> steps;
    try {
      steps = tools.isPresent() ? ShellScript.parseCompound(text) : ShellScript.parseSimple(text);
    } catch (ShellScript.NotUnderstood e) {
      boolean matters = Stream.of("kubeadm init", "kubeadm join", RESTORE).anyMatch(text::contains);
      String noted =
          "the simulated shell does not interpret " + e.getMessage() + ": script not run";
      log.accept(noted);
      return done(matters ? ScriptRun.BROKEN : 0, noted);
    }
    ScriptRun.Programs usual = usualPrograms(depth);
    ScriptRun.Programs programs =
        tools.isPresent() ? new RestorePrograms(machine, tools.get(), usual, executor, log) : usual;
    return new ScriptRun(
            machine.files(), whileOn(programs), executor, log, tools.isPresent(), variables)
        .run(steps, arguments);
  }

  private ScriptRun.Programs usualPrograms(int depth) {
    return (words, _, output) ->
        execute(words, depth)
            .thenApply(result -> {
              output.writeBytes(result.output().getBytes(StandardCharsets.UTF_8));
              return result.exitCode();
            });
  }

  /** A script ends with its machine's power. */
  private ScriptRun.Programs whileOn(ScriptRun.Programs programs) {
    return (words, input, output) -> {
      if (!poweredOn.getAsBoolean()) {
        throw new ScriptRun.Exit(KILLED);
      }
      return programs.run(words, input, output);
    };
  }

  /** Whether a condition only tests for files. Any other command would count as successful. */
  private static boolean isUnderstood(String condition) {
    return Arrays.stream(condition.split("\\|\\||&&"))
        .allMatch(test -> test.strip().matches("(test|\\[) -[fe] [\\w./-]+( ])?"));
  }

  private CompletionStage<CommandResult> execute(List<String> words, int depth) {
    if (!poweredOn.getAsBoolean()) {
      return done(KILLED, "the machine was switched off");
    }
    String name = words.getFirst().replaceFirst("^(/usr(/local)?)?/s?bin/", "");
    List<String> arguments = words.subList(1, words.size());
    return switch (name) {
      case "kubeadm" -> runKubeadm(arguments);
      case "sudo", "exec", "time", "nohup" ->
          arguments.isEmpty() ? done(0, "") : execute(arguments, depth);
      case "sh", "bash" -> interpreter(arguments, depth);
      case "echo" -> done(0, String.join(" ", arguments) + "\n");
      case "true", ":", "set", "export", "mkdir", "touch" -> touch(name, arguments);
      case "false" -> done(1, "");
      case "cat" -> cat(arguments);
      case "rm" -> remove(arguments);
      case "test", "[" -> test(arguments);
      default -> other(words, depth);
    };
  }

  private CompletionStage<CommandResult> runKubeadm(List<String> arguments) {
    log.accept("+ kubeadm " + String.join(" ", withoutSecrets(arguments)));
    CompletionStage<CommandResult> running;
    try {
      running = kubeadm.run(machine, arguments);
    } catch (RuntimeException e) {
      running = CompletableFuture.failedFuture(e);
    }
    return running
        .exceptionally(
            failure -> CommandResult.failure(1, "kubeadm broke off: " + failure.getMessage()))
        .thenApply(result -> {
          result.output().lines().forEach(log);
          return result;
        });
  }

  private static List<String> withoutSecrets(List<String> arguments) {
    List<String> shown = new ArrayList<>();
    boolean hide = false;
    for (String argument : arguments) {
      boolean secret = argument.matches("--(token|certificate-key)(=.*)?");
      shown.add(
          hide
              ? "***"
              : secret && argument.contains("=") ? argument.replaceFirst("=.*", "=***") : argument);
      hide = secret && !argument.contains("=");
    }
    return shown;
  }

  private CompletionStage<CommandResult> interpreter(List<String> arguments, int depth) {
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.matches("-[a-z]*c") && i + 1 < arguments.size()) {
        return script(arguments.get(i + 1), depth + 1);
      }
      if (!argument.startsWith("-")) {
        return runFile(arguments.subList(i, arguments.size()), depth);
      }
    }
    return done(0, "");
  }

  private CompletionStage<CommandResult> runFile(List<String> words, int depth) {
    String path = words.getFirst();
    Optional<String> text = machine.files().readText(path);
    if (text.isEmpty()) {
      log.accept(path + ": No such file or directory");
      return done(NOT_FOUND, "");
    }
    return script(text.get(), new HashMap<>(), words, depth + 1);
  }

  private CompletionStage<CommandResult> touch(String name, List<String> arguments) {
    if (name.equals("touch")) {
      for (String path : arguments) {
        if (path.startsWith("/") && !machine.files().exists(path)) {
          machine.files().write(path, "");
        }
      }
    }
    return done(0, "");
  }

  private CompletionStage<CommandResult> cat(List<String> paths) {
    StringBuilder output = new StringBuilder();
    for (String path : paths) {
      Optional<String> text = machine.files().readText(path);
      if (text.isEmpty()) {
        log.accept("cat: " + path + ": No such file or directory");
        return done(1, output.toString());
      }
      output.append(text.get());
    }
    return done(0, output.toString());
  }

  private CompletionStage<CommandResult> remove(List<String> arguments) {
    boolean recursive =
        arguments.stream().anyMatch(argument -> argument.matches("-[a-zA-Z]*[rR].*"));
    for (String path : arguments) {
      if (!path.startsWith("-")) {
        machine.files().delete(path);
        if (recursive) {
          machine
              .files()
              .list(path.endsWith("/") ? path : path + "/")
              .forEach(machine.files()::delete);
        }
      }
    }
    return done(0, "");
  }

  private CompletionStage<CommandResult> test(List<String> arguments) {
    if (arguments.size() >= 2 && arguments.get(0).matches("-[fes]")) {
      return done(machine.files().exists(arguments.get(1)) ? 0 : 1, "");
    }
    if (arguments.size() >= 2 && arguments.get(0).equals("-d")) {
      String folder = arguments.get(1).replaceFirst("/*$", "/");
      return done(machine.files().list(folder).isEmpty() ? 1 : 0, "");
    }
    log.accept("+ test " + String.join(" ", arguments) + " (not interpreted)");
    return done(0, "");
  }

  private CompletionStage<CommandResult> other(List<String> words, int depth) {
    String program = words.getFirst();
    if (program.startsWith("/") && machine.files().exists(program)) {
      return runFile(words, depth);
    }
    boolean ofImage =
        !program.contains("/") || IMAGE_FOLDERS.stream().anyMatch(program::startsWith);
    log.accept("+ " + String.join(" ", words) + (ofImage ? " (noted, not run)" : ""));
    if (ofImage) {
      return done(0, "");
    }
    log.accept(program + ": No such file or directory");
    return done(NOT_FOUND, "");
  }

  private static CompletionStage<CommandResult> done(int exitCode, String output) {
    return CompletableFuture.completedFuture(new CommandResult(exitCode, output));
  }
}
