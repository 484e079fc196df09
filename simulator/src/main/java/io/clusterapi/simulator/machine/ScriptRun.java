package io.clusterapi.simulator.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.clusterapi.simulator.machine.ShellScript.Command;
import io.clusterapi.simulator.machine.ShellScript.Definition;
import io.clusterapi.simulator.machine.ShellScript.If;
import io.clusterapi.simulator.machine.ShellScript.Join;
import io.clusterapi.simulator.machine.ShellScript.Loop;
import io.clusterapi.simulator.machine.ShellScript.Negation;
import io.clusterapi.simulator.machine.ShellScript.NotUnderstood;
import io.clusterapi.simulator.machine.ShellScript.Piece;
import io.clusterapi.simulator.machine.ShellScript.Pipe;
import io.clusterapi.simulator.machine.ShellScript.Simple;
import io.clusterapi.simulator.machine.ShellScript.Step;
import io.clusterapi.simulator.machine.ShellScript.Substitution;
import io.clusterapi.simulator.machine.ShellScript.Sum;
import io.clusterapi.simulator.machine.ShellScript.Text;
import io.clusterapi.simulator.machine.ShellScript.Variable;
import io.clusterapi.simulator.machine.ShellScript.Word;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One run of a script, with its variables, functions and options. Results are exit codes. */
final class ScriptRun {
  /** The exit code of a script that the shell cannot go on with. */
  static final int BROKEN = 2;

  /** How deep scripts and functions may call each other. */
  static final int NESTING = 8;

  private static final int MOST_ROUNDS = 100;
  private static final List<Piece> ALL_ARGUMENTS = List.of(new Variable("@", false));

  /** The programs that a script can call. */
  interface Programs {
    CompletionStage<Integer> run(List<String> words, byte[] input, ByteArrayOutputStream output);
  }

  /** Ends the script, or the part of it that runs in a shell of its own. */
  static final class Exit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int code;

    Exit(int code) {
      super(null, null, false, false);
      this.code = code;
    }
  }

  /**
   * What a command gets from its caller.
   *
   * @param arguments {@code $0} and the following
   * @param tested whether the caller looks at the exit code, so that {@code set -e} does not
   * @param calls the number of open calls of functions
   */
  private record Frame(
      List<String> arguments,
      byte[] input,
      ByteArrayOutputStream output,
      boolean tested,
      int calls) {
    Frame testedIf(boolean looked) {
      return new Frame(arguments, input, output, tested || looked, calls);
    }

    Frame with(byte[] otherInput, ByteArrayOutputStream otherOutput) {
      return new Frame(arguments, otherInput, otherOutput, tested, calls);
    }
  }

  private final MachineFiles files;
  private final Programs programs;
  private final Executor executor;
  private final Consumer<String> log;
  private final boolean strict;
  private final Map<String, String> variables;
  private final Map<String, List<Step>> functions = new HashMap<>();
  private String options = "";
  private List<Step> atExit = List.of();
  private int substitutionCode;
  private boolean exited;

  /**
   * @param strict whether {@code set} and {@code trap} take effect
   */
  ScriptRun(
      MachineFiles files,
      Programs programs,
      Executor executor,
      Consumer<String> log,
      boolean strict,
      Map<String, String> variables) {
    this.files = files;
    this.programs = programs;
    this.executor = executor;
    this.log = log;
    this.strict = strict;
    this.variables = variables;
  }

  /**
   * @param arguments {@code $0} and the following
   */
  CompletionStage<CommandResult> run(List<Step> script, List<String> arguments) {
    Frame frame = new Frame(arguments, new byte[0], new ByteArrayOutputStream(), false, 0);
    return untilExit(script, frame)
        .thenCompose(code -> untilExit(atExit, frame).thenApply(_ -> code))
        .thenApply(code -> new CommandResult(code, frame.output().toString(UTF_8), exited));
  }

  private CompletionStage<Integer> untilExit(List<Step> steps, Frame frame) {
    return completedFuture(0)
        .thenCompose(_ -> steps(steps, 0, 0, frame))
        .exceptionally(failure -> {
          if (failure.getCause() instanceof Exit exit) {
            exited = true;
            return exit.code;
          }
          throw new CompletionException(failure.getCause());
        });
  }

  /** Runs commands whose assignments and exits do not reach this script. */
  private CompletionStage<Integer> subshell(List<Step> steps, Frame frame) {
    ScriptRun copy =
        new ScriptRun(files, programs, executor, log, strict, new HashMap<>(variables));
    copy.functions.putAll(functions);
    copy.options = options;
    return copy.untilExit(steps, frame);
  }

  private CompletionStage<Integer> steps(List<Step> steps, int from, int last, Frame frame) {
    for (int i = from; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.join() == (last == 0 ? Join.ON_FAILURE : Join.ON_SUCCESS)) {
        continue;
      }
      int next = i + 1;
      Frame own = frame.testedIf(next < steps.size() && steps.get(next).join() != Join.ALWAYS);
      boolean mayStop = step.command() instanceof Simple || step.command() instanceof Pipe;
      return command(step.command(), own)
          .thenComposeAsync(
              code -> {
                if (code != 0 && mayStop && !own.tested() && options.contains("e")) {
                  throw new Exit(code);
                }
                return steps(steps, next, code, frame);
              },
              executor);
    }
    return completedFuture(last);
  }

  private CompletionStage<Integer> command(Command command, Frame frame) {
    return switch (command) {
      case Simple simple -> simple(simple, frame);
      case Pipe pipe -> {
        ByteArrayOutputStream between = new ByteArrayOutputStream();
        yield subshell(alone(pipe.from()), frame.with(frame.input(), between))
            .thenCompose(
                _ -> subshell(alone(pipe.to()), frame.with(between.toByteArray(), frame.output())));
      }
      case Negation negation ->
          holds(alone(negation.command()), frame).thenApply(holds -> holds ? 1 : 0);
      case If choice ->
          holds(choice.condition(), frame)
              .thenCompose(holds -> steps(holds ? choice.then() : choice.otherwise(), 0, 0, frame));
      case Loop loop -> loop(loop, 0, frame);
      case Definition(String function, List<Step> body) -> {
        functions.put(function, body);
        yield completedFuture(0);
      }
    };
  }

  private static List<Step> alone(Command command) {
    return List.of(new Step(Join.ALWAYS, command));
  }

  private CompletionStage<Boolean> holds(List<Step> condition, Frame frame) {
    return steps(condition, 0, 0, frame.testedIf(true)).thenApply(code -> code == 0);
  }

  private CompletionStage<Integer> loop(Loop loop, int round, Frame frame) {
    if (round == MOST_ROUNDS) {
      throw broken("the simulated shell ends a loop after " + MOST_ROUNDS + " rounds");
    }
    return holds(loop.condition(), frame)
        .thenCompose(holds ->
            holds == loop.until()
                ? completedFuture(0)
                : steps(loop.body(), 0, 0, frame).thenCompose(_ -> loop(loop, round + 1, frame)));
  }

  private CompletionStage<Integer> simple(Simple command, Frame frame) {
    substitutionCode = 0;
    List<Word> all = new ArrayList<>(command.words());
    command.input().ifPresent(all::add);
    command.output().ifPresent(all::add);
    return expand(all, frame)
        .thenCompose(words -> {
          Optional<String> target = command.output().map(_ -> words.removeLast());
          Optional<String> source = command.input().map(_ -> words.removeLast());
          if (source.isPresent() && !files.exists(source.get())) {
            log.accept("sh: cannot open " + source.get() + ": No such file");
            return completedFuture(BROKEN);
          }
          byte[] input =
              source.flatMap(files::read).map(MachineFile::content).orElse(frame.input());
          if (target.isEmpty()) {
            return assignAndCall(words, frame.with(input, frame.output()));
          }
          ByteArrayOutputStream output = new ByteArrayOutputStream();
          if (command.append()) {
            files.read(target.get()).ifPresent(before -> output.writeBytes(before.content()));
          }
          return assignAndCall(words, frame.with(input, output))
              .thenApply(code -> {
                write(target.get(), output);
                return code;
              });
        });
  }

  private void write(String path, ByteArrayOutputStream output) {
    if (path.equals(ShellScript.ERRORS)) {
      output.toString(UTF_8).lines().forEach(log);
    } else if (path.startsWith("/") && !path.startsWith("/dev/")) {
      files.write(path, MachineFile.of(output.toByteArray()));
    }
  }

  private CompletionStage<Integer> assignAndCall(List<String> words, Frame frame) {
    while (!words.isEmpty() && words.get(0).matches("[A-Za-z_][A-Za-z0-9_]*=(?s).*")) {
      String[] assignment = words.removeFirst().split("=", 2);
      variables.put(assignment[0], assignment[1]);
    }
    if (words.isEmpty()) {
      return completedFuture(substitutionCode);
    }
    String name = words.get(0);
    String first = words.size() > 1 ? words.get(1) : "";
    if (functions.containsKey(name)) {
      return callFunction(words, frame);
    } else if (name.equals("exit")) {
      throw new Exit(first.matches("\\d{1,9}") ? Integer.parseInt(first) & 255 : 0);
    } else if (strict && name.equals("set") && words.size() == 2 && first.matches("-[eu]+")) {
      options += first;
    } else if (strict && name.equals("trap") && words.size() == 3 && words.get(2).equals("EXIT")) {
      atExit = parse(first);
    } else {
      return programs.run(words, frame.input(), frame.output());
    }
    return completedFuture(0);
  }

  private CompletionStage<Integer> callFunction(List<String> words, Frame frame) {
    if (frame.calls() == NESTING) {
      throw broken("functions call each other more than " + NESTING + " deep");
    }
    List<String> arguments = new ArrayList<>(words);
    arguments.set(0, frame.arguments().getFirst());
    Frame inner =
        new Frame(arguments, frame.input(), frame.output(), frame.tested(), frame.calls() + 1);
    return steps(functions.get(words.getFirst()), 0, 0, inner);
  }

  private List<Step> parse(String script) {
    try {
      return ShellScript.parseCompound(script);
    } catch (NotUnderstood e) {
      throw broken("the simulated shell does not interpret " + e.getMessage());
    }
  }

  private CompletionStage<List<String>> expand(List<Word> words, Frame frame) {
    List<String> values = new ArrayList<>();
    CompletionStage<Void> done = completedFuture(null);
    for (Word word : words) {
      if (word.pieces().equals(ALL_ARGUMENTS)) {
        done = done.thenRun(() -> frame.arguments().stream().skip(1).forEach(values::add));
        continue;
      }
      StringBuilder value = new StringBuilder();
      for (Piece piece : word.pieces()) {
        done = done.thenCompose(_ -> expand(piece, frame)).thenAccept(value::append);
      }
      done = done.thenRun(() -> values.add(value.toString()));
    }
    return done.thenApply(_ -> values);
  }

  private CompletionStage<String> expand(Piece piece, Frame frame) {
    return switch (piece) {
      case Substitution substitution -> {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        yield subshell(substitution.steps(), frame.with(frame.input(), output))
            .thenApply(code -> {
              substitutionCode = code;
              return output.toString(UTF_8).replaceFirst("\\n+\\z", "");
            });
      }
      case Sum sum -> {
        String number = value(new Variable(sum.name(), false), frame);
        if (!number.matches("-?\\d{1,18}")) {
          throw broken("sh: " + sum.name() + " is no number");
        }
        yield completedFuture(Long.toString(Long.parseLong(number) + sum.amount()));
      }
      case Variable variable -> completedFuture(value(variable, frame));
      case Text(String text) -> completedFuture(text);
    };
  }

  private String value(Variable variable, Frame frame) {
    String name = variable.name();
    Optional<String> value =
        name.matches("\\d")
            ? frame.arguments().stream().skip(Integer.parseInt(name)).findFirst()
            : Optional.ofNullable(variables.get(name));
    if ((value.isEmpty() && options.contains("u"))
        || (value.orElse("").isEmpty() && variable.required())) {
      throw broken("sh: " + name + ": parameter not set or null");
    }
    return value.orElse("");
  }

  private Exit broken(String why) {
    log.accept(why);
    return new Exit(BROKEN);
  }
}
