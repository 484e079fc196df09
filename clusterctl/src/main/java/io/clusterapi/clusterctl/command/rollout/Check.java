package io.clusterapi.clusterctl.command.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.tree.Ansi;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Warnings;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code check}: the gateway and the provider do the work. */
@Command(
    name = "check",
    description = {
      "Checks a cluster's manifests against the cloud account. Changes nothing.",
      "Exit codes: 0 all passed, 1 something failed, 3 something could not be checked."
    },
    footer = {
      "",
      "Examples:",
      "  clusterctl check -f cluster.yaml",
      "  clusterctl check -f class.yaml -f cluster.yaml -o json"
    })
public final class Check implements Callable<Integer> {
  private static final String INDENT = " ".repeat(9);

  enum Format {
    JSON,
    YAML
  }

  private final Terminal terminal;

  @Mixin private Management management;

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE",
      description = "Manifests that contain one Cluster and its objects; - reads standard input.")
  private List<String> files;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "json|yaml",
      description = "Prints the findings as JSON or YAML.")
  private Format output;

  Check(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    List<ObjectNode> objects = files.stream().flatMap(file -> read(file).stream()).toList();
    ObjectNode cluster =
        objects.stream()
            .filter(object -> object.path("kind").asText().equals("Cluster"))
            .findFirst()
            .orElseThrow(() ->
                new Failure(
                    "The files contain no Cluster.", "Specify all files of the cluster with -f."));
    ApiClient api = management.connect(terminal);
    String namespace = cluster.at("/metadata/namespace").asText();
    ObjectNode request = Mapper.json().createObjectNode();
    request.putArray("objects").addAll(objects);
    JsonNode answer =
        api.post(
            "/apis/%s/namespaces/%s/checks"
                .formatted(
                    CheckRequest.API_VERSION,
                    URLEncoder.encode(
                        namespace.isEmpty() ? management.namespace(api) : namespace,
                        StandardCharsets.UTF_8)),
            request,
            "check the cluster");
    CheckReport report = Mapper.value(answer, CheckReport.class);
    if (output == null) {
      print(report.findings());
    } else {
      terminal
          .data()
          .println(output == Format.JSON ? answer.toPrettyString() : Mapper.toYaml(answer));
    }
    return switch (report.result()) {
      case PASSED -> 0;
      case FAILED -> ExitCodes.FAILED;
      case UNKNOWN -> ExitCodes.NOT_AVAILABLE;
    };
  }

  private List<ObjectNode> read(String file) {
    String text = InputText.read("-f", terminal.workingDirectory(), file, terminal.in());
    try {
      return Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList();
    } catch (ManifestInvalid e) {
      throw new Failure(file + ", " + e.getMessage() + ".", "");
    }
  }

  /** What needs the user comes last, where a terminal still shows it. */
  private void print(List<Finding> findings) {
    List<Finding> passed = having(findings, Finding.Result.PASSED);
    List<Finding> failed = having(findings, Finding.Result.FAILED);
    List<Finding> unknown = having(findings, Finding.Result.UNKNOWN);
    List<String> lines =
        passed.stream()
            .filter(finding -> !Warnings.isWarning(finding))
            .map(finding -> heading(finding, Ansi.GREEN) + finding.found())
            .distinct()
            .toList();
    lines.forEach(terminal.out()::println);
    passed.stream()
        .filter(Warnings::isWarning)
        .forEach(finding -> printWhole(finding, Ansi.YELLOW));
    failed.forEach(finding -> printWhole(finding, Ansi.RED));
    unknown.forEach(finding -> printWhole(finding, Ansi.YELLOW));
    terminal
        .out()
        .printf(
            "%n%d passed, %d failed, %d unknown.%n", lines.size(), failed.size(), unknown.size());
  }

  private void printWhole(Finding finding, Ansi color) {
    terminal.out().println();
    terminal
        .out()
        .println(
            heading(finding, color)
                + finding.kind()
                + " "
                + finding.name()
                + (finding.field().isEmpty() ? "" : ", " + finding.field()));
    terminal.out().println(INDENT + finding.found());
    terminal.out().println(INDENT + finding.remedy());
  }

  private String heading(Finding finding, Ansi color) {
    String word = Warnings.isWarning(finding) ? "warning" : finding.result().word();
    return color.paint("%-9s".formatted(word), terminal.color())
        + "%-14s ".formatted(finding.subject());
  }

  private static List<Finding> having(List<Finding> findings, Finding.Result result) {
    return findings.stream().filter(finding -> finding.result() == result).toList();
  }
}
