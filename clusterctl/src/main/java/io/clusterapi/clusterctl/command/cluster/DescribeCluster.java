package io.clusterapi.clusterctl.command.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ClusterWatch;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.clusterctl.history.HistoryClient;
import io.clusterapi.clusterctl.history.Timeline;
import io.clusterapi.clusterctl.topology.ApiObjects;
import io.clusterapi.clusterctl.topology.Explanation;
import io.clusterapi.clusterctl.tree.Addons;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.tree.ClusterTree;
import io.clusterapi.clusterctl.tree.Safeguards;
import io.clusterapi.clusterctl.tree.TreeDocument;
import io.clusterapi.clusterctl.tree.TreeOptions;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.topology.proposal.StoredObjects;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code describe cluster}. */
@Command(
    name = "cluster",
    description =
        "Shows a cluster's objects and their problems. Exits with 3 if the cluster is not"
            + " available.",
    footer = {
      "",
      "Examples:",
      "  clusterctl describe cluster demo --watch",
      "  clusterctl describe cluster demo --at 2h",
      "  clusterctl describe cluster demo --history",
      "  clusterctl describe cluster demo --explain instanceType",
      "  clusterctl describe cluster demo --show-conditions Machine/demo-md-0-abcde",
      "  clusterctl describe cluster demo --grouping=false -o json"
    })
final class DescribeCluster implements Callable<Integer> {
  private static final Duration REFRESH = Duration.ofSeconds(1);

  private final Terminal terminal;

  @Mixin private Management management;

  @Mixin private HistoryOptions history;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the cluster.")
  private String name;

  @Option(
      names = "--show-conditions",
      paramLabel = "KIND[/NAME],...",
      defaultValue = "",
      description =
          "Shows the conditions of the listed kinds or objects. Specify \"all\" for every object."
              + " Append an exclamation mark (!) to show only the conditions Ready and Available, plus"
              + " any condition that is abnormal or has a message.")
  private String showConditions;

  @Option(names = "--show-machinesets", description = "Shows MachineSets.")
  private boolean showMachineSets;

  @Option(names = "--show-resourcesets", description = "Shows ClusterResourceSets.")
  private boolean showResourceSets;

  @Option(names = "--show-templates", description = "Shows the templates of the machines.")
  private boolean showTemplates;

  @Option(
      names = "--echo",
      description = "Also shows the infrastructure and bootstrap objects of healthy Machines.")
  private boolean echo;

  @Option(
      names = "--grouping",
      paramLabel = "true|false",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      description = "Combines machines that are in the same state into one line. Default: true.")
  private boolean grouping;

  @Option(
      names = {"-c", "--color"},
      paramLabel = "true|false",
      arity = "0..1",
      fallbackValue = "true",
      description = "Uses colors. Default: on a terminal, unless NO_COLOR is set.")
  private Boolean color;

  @Option(
      names = {"-w", "--watch"},
      description = "Follows the cluster until it is deleted or you press Ctrl-C.")
  private boolean watch;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "json|yaml",
      defaultValue = "",
      description = "Prints the tree as JSON or YAML.")
  private String output;

  @Option(
      names = "--explain",
      paramLabel = "[KIND/]FIELD",
      description =
          "Shows where a field's value comes from: the Cluster, its ClusterClass, a template, a"
              + " patch or a variable.")
  private String explain;

  DescribeCluster(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (showConditions.chars().anyMatch(Character::isWhitespace)) {
      throw new Failure(
          "--show-conditions must not contain spaces.",
          "Separate kinds by commas only: --show-conditions Machine,Cluster.");
    }
    if (!output.isEmpty() && !output.equals("json") && !output.equals("yaml")) {
      throw new Failure(
          "The output format \"" + output + "\" does not exist.",
          "Use -o json or -o yaml, or omit -o to print the tree view.");
    }
    if (explain != null && (watch || !output.isEmpty())) {
      throw new Failure(
          "--explain cannot be combined with --watch or --output.", "Omit --watch and --output.");
    }
    history.check();
    if (history.isUsed() && (watch || explain != null)) {
      throw new Failure(
          "--at and --history cannot be combined with --watch or --explain.",
          "Omit --watch and --explain.");
    }
    ApiClient api = management.connect(terminal);
    String namespace = management.namespace(api);
    if (history.isUsed()) {
      return printPast(new HistoryClient(api, namespace, name));
    }
    if (explain != null) {
      StoredObjects stored = new ApiObjects(api);
      ObjectNode cluster =
          stored
              .find(Kinds.of(Cluster.class), namespace, name)
              .orElseThrow(() -> Management.noCluster(namespace, name));
      Explanation.of(stored, cluster, explain).forEach(terminal.out()::println);
      return 0;
    }
    ClusterObjects objects =
        ClusterObjects.fetch(api, namespace, name)
            .orElseThrow(() -> Management.noCluster(namespace, name));
    if (watch && output.isEmpty()) {
      return follow(api, namespace, objects);
    }
    Instant now = terminal.clock().instant();
    print(objects.withAddons(api), objects.findWait(api, now), Safeguards.fetch(api, objects), now);
    return code(objects);
  }

  private int printPast(HistoryClient client) {
    if (history.timeline) {
      ObjectNode timeline = history.readTimeline(client);
      if (output.isEmpty()) {
        Timeline.render(timeline, history.showsStatus(), "raise --limit.")
            .forEach(terminal.out()::println);
      } else {
        printData(timeline);
      }
      return 0;
    }
    HistoryClient.Moment moment = client.readMoment(history.at);
    if (output.isEmpty()) {
      terminal.out().println("At " + moment.at() + ":");
    }
    ClusterObjects past = moment.objects();
    Wait wait = Waits.find(past.cluster(), WaitSource.of(past.referenced()), moment.at());
    print(past, wait, Safeguards.ofPast(past), moment.at());
    return code(past);
  }

  private int follow(ApiClient api, String namespace, ClusterObjects first)
      throws InterruptedException {
    try (ClusterWatch changes = ClusterWatch.start(api, namespace, ClusterObjects.selector(name))) {
      List<String> drawn = List.of();
      ClusterObjects shown = first;
      while (true) {
        Instant now = terminal.clock().instant();
        List<String> lines =
            render(
                shown.withAddons(api), shown.findWait(api, now), Safeguards.fetch(api, shown), now);
        if (terminal.interactive()) {
          List<String> fitting = terminal.fitting(lines);
          terminal.redraw(drawn, fitting);
          drawn = fitting;
        } else if (!sameState(drawn, lines)) {
          lines.forEach(terminal.out()::println);
          terminal.out().println();
          drawn = lines;
        }
        changes.await(REFRESH);
        Optional<ClusterObjects> next = ClusterObjects.fetch(api, namespace, name, changes);
        if (next.isEmpty()) {
          terminal.out().println("The cluster " + namespace + "/" + name + " is gone.");
          return 0;
        }
        shown = next.get();
      }
    }
  }

  /** Without a terminal, lines that differ only in their ages are not printed again. */
  private static boolean sameState(List<String> before, List<String> now) {
    return withoutAges(before).equals(withoutAges(now));
  }

  private static List<String> withoutAges(List<String> lines) {
    return lines.stream()
        .map(line -> line.replaceAll("\\s+\\d+[smhdy]\\S*(\\s|$)", " ").replaceAll("\\s+", " "))
        .toList();
  }

  private List<String> render(
      ClusterObjects objects, Wait wait, Safeguards safeguards, Instant now) {
    return Stream.of(
            WaitText.of(wait, terminal.columns()),
            List.of(""),
            ClusterTree.render(objects, options(), now),
            safeguards.lines(now, terminal.columns()))
        .flatMap(List::stream)
        .toList();
  }

  private void print(ClusterObjects objects, Wait wait, Safeguards safeguards, Instant now) {
    if (output.isEmpty()) {
      render(objects, wait, safeguards, now).forEach(terminal.out()::println);
    } else {
      ObjectNode document = TreeDocument.of(ClusterTree.of(objects, options()));
      Addons.addTo(document, objects, options());
      document.set("waiting", Mapper.valueToTree(wait));
      printData(document.setAll(safeguards.document()));
    }
  }

  private void printData(ObjectNode document) {
    if (output.equals("json")) {
      terminal.data().println(document.toPrettyString());
    } else {
      terminal.data().print(YamlText.of(List.of(document)));
      terminal.data().flush();
    }
  }

  private static int code(ClusterObjects objects) {
    return objects.available() ? 0 : ExitCodes.NOT_AVAILABLE;
  }

  private TreeOptions options() {
    boolean noColor = !terminal.environment().getOrDefault("NO_COLOR", "").isEmpty();
    boolean painted = color == null ? terminal.color() : color && !noColor;
    return new TreeOptions(
        showConditions,
        showMachineSets,
        showResourceSets,
        showTemplates,
        echo,
        grouping,
        painted,
        terminal.columns());
  }
}
