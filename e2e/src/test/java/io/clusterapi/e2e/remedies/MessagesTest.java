package io.clusterapi.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.e2e.remedies.Messages.Message;
import io.clusterapi.local.command.Capi;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Each command, option, setting and field that a text of the product names exists. */
class MessagesTest {
  private static final Pattern OPTION = Pattern.compile("(?<= )--[a-z][a-z-]*[a-z](?![\\w%-])");
  private static final Pattern SETTING =
      Pattern.compile("(?<![\\w./-])capi(\\.([a-z][a-z0-9-]*|%s|\\*))+");
  private static final Pattern TOPIC = Pattern.compile(".*\\.v\\d(\\.dlq)?");

  /** Fields of Kubernetes' own kinds, of v1beta1, and of foreign providers. */
  private static final Set<String> OF_OTHER_SCHEMAS =
      Set.of("spec.minAvailable", "spec.maxUnavailable");

  private static final Pattern FIELD =
      Pattern.compile("(?<![\\w./\\]}%-])spec(\\.[a-z]\\w*(\\[[^]]*])?)+");

  private static final Set<String> KUBECTL_VERBS =
      Set.of(
          ("get describe delete annotate label apply create edit patch replace scale explain logs"
                  + " api-resources rollout wait auth config drain cordon uncordon exec events")
              .split(" "));
  private static final Set<String> KUBECTL_OPTIONS =
      Set.of(
          ("-A --all-namespaces -n --namespace -o -f -k -l -p -w -c --type --kubeconfig --overwrite"
                  + " --show-labels --selector --show-managed-fields --replicas --field-selector --from-file --from-literal"
                  + " --wait --for --all --server-side --dry-run --previous --tail --subresource")
              .split(" "));
  private static final Set<String> KUBERNETES_KINDS =
      Set.of("node", "nodes", "pod", "pods", "storageclass", "events", "deployment");

  private static List<Message> messages;
  private static CommandSpec clusterctl;
  private static CommandSpec capi;

  @BeforeAll
  static void read() throws IOException, ReflectiveOperationException {
    messages =
        Messages.inFilesWith(
            Pattern.compile("[\"`>][^\n]*?(ctl |\\./capi | --|capi\\.|spec\\.)|\"\"\""));
    PrintWriter none = new PrintWriter(Writer.nullWriter());
    Method commands = Clusterctl.class.getDeclaredMethod("commandLine", Terminal.class);
    commands.setAccessible(true);
    Terminal terminal =
        new Terminal(
            none,
            none,
            InputStream.nullInputStream(),
            false,
            Map.of(),
            Path.of(""),
            Clock.systemUTC());
    clusterctl = ((CommandLine) commands.invoke(null, terminal)).getCommandSpec();
    Constructor<?> launcher = Capi.class.getDeclaredConstructors()[0];
    launcher.setAccessible(true);
    capi = new CommandLine(launcher.newInstance(Messages.ROOT, null)).getCommandSpec();
  }

  @Test
  void eachNamedCommandExistsWithItsOptions() {
    List<String> faults = new ArrayList<>();
    int count = 0;
    for (Message message : messages) {
      for (NamedCommand command : NamedCommand.in(message.text())) {
        if (isCommand(command)) {
          count++;
          findFault(command)
              .ifPresent(why -> faults.add("%s: %s: %s".formatted(message.place(), command, why)));
        }
      }
    }
    System.out.printf("%d commands%n", count);

    assertThat(faults).isEmpty();
    assertThat(count).isGreaterThan(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Run clusterctl repair.",
        "See clusterctl snapshot show demo.",
        "See: clusterctl describe cluster demo --verbose",
        "See: clusterctl describe cluster %N",
        "Run ./capi up --background.",
        "See kubectl get clustres -A."
      })
  void aFalseCommandIsFound(String text) {
    assertThat(NamedCommand.in(text))
        .singleElement()
        .matches(command -> isCommand(command) && findFault(command).isPresent());
  }

  @Test
  void eachOptionThatTheCommandLinesAdviseExists() {
    Set<String> options = new HashSet<>(KUBECTL_OPTIONS);
    Stream.of(clusterctl, capi)
        .flatMap(MessagesTest::withSubcommands)
        .forEach(command -> options.addAll(command.optionsMap().keySet()));

    assertAllExist(
        "options",
        messages.stream()
            .filter(one -> one.file().toString().contains("/io/clusterapi/clusterctl/")),
        OPTION,
        option -> options.contains(option) || options.contains(option.replace("--no-", "--")));
  }

  @Test
  void eachNamedSettingIsInTheReference() throws IOException {
    List<String> keys =
        Pattern.compile("(?m)^\\| `(capi\\.[^`]+)`")
            .matcher(Files.readString(Messages.ROOT.resolve("docs/reference/settings.md")))
            .results()
            .map(row -> row.group(1))
            .toList();
    Set<String> otherNames =
        Set.of("capi.properties", "capi.log", "capi.target", "capi.example.com");

    assertAllExist(
        "settings",
        messages.stream(),
        SETTING,
        named ->
            otherNames.contains(named)
                || TOPIC.matcher(named).matches()
                || keys.stream().anyMatch(key -> isKeyOrGroup(named, key)));
  }

  @Test
  void eachNamedFieldIsInASchema() {
    List<JsonNode> specs =
        Stream.concat(
                Kinds.all().stream().map(Schemas::of),
                Stream.of(EmbeddedKind.values()).map(EmbeddedSchema::of))
            .flatMap(schema -> schema.document().findValues("properties").stream())
            .map(properties -> properties.path("spec"))
            .flatMap(spec -> Stream.of(spec, spec.at("/properties/template/properties/spec")))
            .toList();

    assertAllExist(
        "fields",
        messages.stream(),
        FIELD,
        path ->
            OF_OTHER_SCHEMAS.contains(path) || specs.stream().anyMatch(spec -> has(spec, path)));
  }

  @Test
  void noTextIsMadeOfAFailuresClass() throws IOException {
    String failure = "\\b(e|failure|unexpected|thrown)";
    Pattern showing =
        Pattern.compile(
            "\\b(e|failure|cause|root|error|unexpected|thrown)\\.getClass\\(\\)\\.get(Simple)?Name"
                + "|\" \\+ %s[,;)]|%<s\\.toString\\(\\)".formatted(failure)
                + "|\"[^\"\n]*an internal error");
    List<String> files = new ArrayList<>();
    for (Path file : Messages.sources()) {
      if (file.toString().endsWith(".java") && showing.matcher(Files.readString(file)).find()) {
        files.add(file.getFileName().toString());
      }
    }

    assertThat(files)
        .as("use PlainWords or ProductFault; only these name a class, in a log or a span")
        .containsExactlyInAnyOrder("Answers.java", "ExportedTraces.java", "LogRedaction.java");
  }

  /** Checks what the pattern finds in sentences. A text of one word is a name in the code. */
  private static void assertAllExist(
      String what, Stream<Message> texts, Pattern named, Predicate<String> exists) {
    List<Message> found =
        texts
            .filter(message -> message.text().matches("(?s).*\\w \\S+ .*"))
            .filter(message -> !message.file().toString().endsWith(".js") || named != FIELD)
            .flatMap(message ->
                named
                    .matcher(message.text())
                    .results()
                    .map(MatchResult::group)
                    .map(name -> new Message(message.file(), name)))
            .toList();
    System.out.printf("%d %s%n", found.size(), what);

    assertThat(found).hasSizeGreaterThan(50);
    assertThat(
            found.stream()
                .filter(name -> !exists.test(name.text()))
                .map(name -> name.place() + ": " + name.text())
                .distinct())
        .isEmpty();
  }

  private static boolean isKeyOrGroup(String named, String key) {
    String pattern = named.replace(".", "\\.").replace("%s", ".+").replace("*", ".*");
    return key.matches(pattern + "(\\..*)?")
        || named.matches(key.replace(".", "\\.").replaceAll("<[a-z]+>", ".+"));
  }

  private static boolean has(JsonNode spec, String path) {
    JsonNode schema = spec;
    for (String step : path.replaceAll("\\[[^]]*]", "").substring("spec.".length()).split("\\.")) {
      schema = (schema.has("items") ? schema.path("items") : schema).path("properties").path(step);
    }
    return !schema.isMissingNode();
  }

  /** A sentence may also speak of the program itself: "this clusterctl is of another build". */
  private static boolean isCommand(NamedCommand command) {
    String first = command.words().getFirst();
    return command.announced()
        || first.startsWith("-")
        || (command.program().equals("kubectl")
            ? KUBECTL_VERBS.contains(first)
            : programOf(command).subcommands().containsKey(first));
  }

  private static CommandSpec programOf(NamedCommand command) {
    return command.program().equals("clusterctl") ? clusterctl : capi;
  }

  private static Optional<String> findFault(NamedCommand command) {
    if (command.program().equals("kubectl")) {
      return findKubectlFault(command);
    }
    CommandSpec spec = programOf(command);
    List<String> rest = command.words();
    while (!rest.isEmpty() && spec.subcommands().containsKey(rest.getFirst())) {
      spec = spec.subcommands().get(rest.getFirst()).getCommandSpec();
      rest = rest.subList(1, rest.size());
    }
    String next = rest.isEmpty() ? "" : rest.getFirst();
    if (!spec.subcommands().isEmpty() && command.announced() && next.matches("[a-z][a-z-]*")) {
      return Optional.of("no command " + next);
    }
    Set<String> options = spec.optionsMap().keySet();
    if (next.endsWith(Messages.NAME)
        && options.contains("-n")
        && rest.stream().noneMatch(word -> word.equals("-n") || word.contains("%s"))) {
      return Optional.of("it fails outside the kubeconfig's namespace; add -n");
    }
    return command.options().stream()
        .filter(
            option -> !options.contains(option) && !options.contains(option.replace("--no-", "--")))
        .findFirst()
        .map(option -> "no option " + option);
  }

  private static Optional<String> findKubectlFault(NamedCommand command) {
    List<String> words = command.words();
    while (words.size() > 2 && words.get(0).startsWith("-")) {
      words = words.subList(2, words.size());
    }
    String verb = words.get(0);
    if (!KUBECTL_VERBS.contains(verb) && !verb.startsWith("-")) {
      return Optional.of("no verb " + verb);
    }
    if (verb.matches("get|describe|delete|annotate|label|edit|patch|scale|explain")
        && words.size() > 1) {
      String kind = words.get(1).replaceFirst("[./,].*", "");
      if (kind.matches("[a-z]+")
          && !KUBERNETES_KINDS.contains(kind)
          && Kinds.findByArgument(kind).isEmpty()) {
        return Optional.of("no kind " + kind);
      }
    }
    return command.options().stream()
        .filter(option -> !KUBECTL_OPTIONS.contains(option))
        .findFirst()
        .map(option -> "no option " + option);
  }

  private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream()
            .flatMap(child -> withSubcommands(child.getCommandSpec())));
  }
}
