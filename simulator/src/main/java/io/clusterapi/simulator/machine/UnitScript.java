package io.clusterapi.simulator.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the command of a systemd unit. Ignition puts all of a user's commands into one script, so
 * this class hands a script to the {@link Shell} statement by statement: a loop that the shell does
 * not interpret must not stop kubeadm. It adds the programs with which users fill in the node's
 * name, since Ignition has no templates: {@code envsubst}, {@code sed -i} and {@code mv}.
 */
final class UnitScript {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern SCRIPT = Pattern.compile("(?:(?:/usr)?/bin/(?:ba)?sh )?(/\\S+)");
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"|(?<!\\S)#.*");
  private static final Pattern OPENING =
      Pattern.compile(
          "(?:^|[;&|]|\\bthen|\\bdo|\\belse)\\s*(?:if|for|while|until|case)\\s|\\{\\s*$");
  private static final Pattern CLOSING = Pattern.compile("(?:^|;)\\s*(?:(?:fi|done|esac)\\b|\\})");
  private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?\\s*['\"]?(\\w+)");
  private static final Pattern ENVSUBST =
      Pattern.compile("envsubst\\s*<\\s*(/\\S+)\\s*>\\s*(/\\S+)");
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|([A-Za-z_]\\w*))");

  /** Only a pattern without special characters is interpreted. */
  private static final Pattern SUBSTITUTION =
      Pattern.compile("s([/#|])([\\w@%:=, -]+)\\1(.*)\\1(g?)");

  /** A question to Azure's metadata service. The machine's own record answers it. */
  private static final Pattern INSTANCE_METADATA =
      Pattern.compile(
          "\\$\\(curl [^|()]*Metadata: ?true[^|()]*/metadata/instance\\?[^|()]*\\| *jq -r ([.\\w]+)\\)");

  private final Machine machine;
  private final BootSource source;
  private final Shell shell;
  private final Map<String, String> variables;
  private final Consumer<String> log;
  private boolean stopsAtErrors;

  UnitScript(
      Machine machine,
      BootSource source,
      Shell shell,
      Map<String, String> environment,
      Consumer<String> log) {
    this.machine = machine;
    this.source = source;
    this.shell = shell;
    this.variables = environment;
    this.log = log;
  }

  CompletionStage<CommandResult> execute(String command) {
    Matcher script = SCRIPT.matcher(command);
    Optional<String> text =
        script.matches() ? machine.files().readText(script.group(1)) : Optional.empty();
    stopsAtErrors = false;
    CompletionStage<CommandResult> result = done(0);
    for (String statement : statements(text.orElse(command))) {
      result =
          result.thenCompose(
              last -> stopsAtErrors && !last.succeeded() ? done(last.exitCode()) : run(statement));
    }
    return result;
  }

  /** Keeps the lines of a compound command or of a here-document together. */
  private static List<String> statements(String script) {
    List<String> statements = new ArrayList<>();
    StringBuilder open = new StringBuilder();
    long depth = 0;
    String documentEnd = null;
    for (String line : script.replace("\\\n", "").lines().toList()) {
      open.append(line).append('\n');
      String bare = QUOTED.matcher(line).replaceAll("").strip();
      if (documentEnd != null) {
        documentEnd = line.strip().equals(documentEnd) ? null : documentEnd;
      } else {
        depth += OPENING.matcher(bare).results().count() - CLOSING.matcher(bare).results().count();
        Matcher document = HERE_DOCUMENT.matcher(line);
        documentEnd = document.find() ? document.group(1) : null;
      }
      if (depth <= 0 && documentEnd == null && !bare.endsWith("&&") && !bare.endsWith("|")) {
        statements.add(open.toString().strip());
        open.setLength(0);
        depth = 0;
      }
    }
    statements.add(open.toString().strip());
    statements.removeIf(statement -> statement.isEmpty() || statement.startsWith("#"));
    return statements;
  }

  private CompletionStage<CommandResult> run(String given) {
    String statement =
        INSTANCE_METADATA
            .matcher(given.replace("$(hostname)", machine.hostname()))
            .replaceAll(question -> Matcher.quoteReplacement(instanceMetadata(question.group(1))));
    Matcher envsubst = ENVSUBST.matcher(statement);
    if (envsubst.matches()) {
      return rewrite(envsubst.group(1), envsubst.group(2), this::fillVariables);
    }
    List<String> words = simpleCommand(statement);
    String program = words.isEmpty() ? "" : words.get(0);
    if (program.equals("set") && words.size() > 1 && words.get(1).matches("[-+][a-z]*e[a-z]*")) {
      stopsAtErrors = words.get(1).startsWith("-");
      return done(0);
    }
    if (program.equals("export") && words.size() > 1) {
      return shell.script(statement.substring(program.length()), variables);
    }
    if (program.equals("mv")
        && words.size() == 3
        && machine.files().exists(words.get(1))
        && words.get(2).startsWith("/")) {
      machine.files().move(words.get(1), words.get(2));
      return done(0);
    }
    if (program.equals("sed")
        && words.size() == 4
        && words.get(1).equals("-i")
        && machine.files().exists(words.get(3))) {
      Matcher sed = SUBSTITUTION.matcher(words.get(2));
      if (sed.matches()) {
        String pattern = sed.group(4).isEmpty() ? "(?m)^(.*?)" + sed.group(2) : "()" + sed.group(2);
        String replacement =
            "$1" + Matcher.quoteReplacement(sed.group(3)).replaceFirst("^(?=\\d)", "\\\\");
        return rewrite(words.get(3), words.get(3), text -> text.replaceAll(pattern, replacement));
      }
    }
    return shell.script(statement, variables);
  }

  /** The words of a statement that is one command without redirection; none for any other. */
  private List<String> simpleCommand(String statement) {
    try {
      List<ShellScript.Step> steps = ShellScript.parseSimple(statement);
      return steps.size() == 1
              && steps.getFirst().command() instanceof ShellScript.Simple only
              && only.output().isEmpty()
          ? only.words().stream().map(word -> word.expand(variables)).toList()
          : List.of();
    } catch (ShellScript.NotUnderstood _) {
      return List.of();
    }
  }

  private String instanceMetadata(String path) {
    JsonNode metadata = JSON.valueToTree(source.metadata());
    return metadata.at("/imds" + path.replace('.', '/')).asText();
  }

  private String fillVariables(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(name ->
            Matcher.quoteReplacement(
                variables.getOrDefault(name.group(name.group(1) == null ? 2 : 1), "")));
  }

  private CompletionStage<CommandResult> rewrite(
      String from, String to, UnaryOperator<String> change) {
    Optional<MachineFile> file = machine.files().read(from);
    if (file.isEmpty()) {
      log.accept(from + ": No such file or directory");
      return done(1);
    }
    machine.files().write(to, change.apply(file.get().text()));
    return done(0);
  }

  private static CompletionStage<CommandResult> done(int exitCode) {
    return CompletableFuture.completedFuture(new CommandResult(exitCode, ""));
  }
}
