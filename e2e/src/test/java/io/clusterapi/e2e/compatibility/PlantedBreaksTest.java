package io.clusterapi.e2e.compatibility;

import static io.clusterapi.e2e.compatibility.SurfaceComparison.findBreaks;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.CommandsPage;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.e2e.documents.SettingsInCode;
import io.clusterapi.e2e.documents.SettingsPage;
import io.clusterapi.e2e.stack.ClassCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The check names each break that is planted in its real inputs, and accepts additions. It accepts
 * a break only with its row in the release notes.
 */
class PlantedBreaksTest {
  private static final Break REMOVED_SETTING = new Break("capi.a: removed", List.of("capi.a"));

  @Test
  void aRemovedFlagAndANewRequiredOne() throws Exception {
    CommandSpec clusterctl = CommandsPage.program();
    ObjectNode before = CommandSurface.read(clusterctl);
    CommandSpec move = clusterctl.subcommands().get("move").getCommandSpec();
    move.remove(move.findOption("--dry-run"));
    move.addOption(OptionSpec.builder("--optional").build());
    move.addOption(OptionSpec.builder("--ticket").type(String.class).required(true).build());

    assertThat(findBreaks("commands", before, CommandSurface.read(clusterctl)))
        .containsExactly(
            new Break("clusterctl move --dry-run: removed", List.of("clusterctl move --dry-run")),
            new Break(
                "clusterctl move: newly requires --ticket", List.of("clusterctl move --ticket")));
  }

  @Test
  void aChangedDefault() throws IOException {
    SettingsPage page = SettingsPage.read();
    ObjectNode before = PublicSurface.settings(page);
    page.uses()
        .replaceAll(use ->
            use.key().equals("capi.reconcile.at-once")
                ? new SettingsInCode.Use(use.module(), use.key(), Optional.of("16"))
                : use);

    assertFinding(
        findBreaks("settings", before, PublicSurface.settings(page)),
        "capi.reconcile.at-once: default changed from \"32\" to \"16\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "capi.relay.lag" | "capi.relay.backlog" | libs capi_relay_lag: removed
          .tag("deployment" | .tag("service" | capi_service_expected: labels changed
          .counter("capi.audit.lost" | .gauge("capi.audit.lost" | capi_audit_lost_total: removed
          """)
  void aRenamedMetric(String from, String to, String expected) {
    assertFinding(
        findBreaks(
            "metrics",
            MetricSurface.read(PublicSurface.METERS),
            MetricSurface.read(edit(PublicSurface.METERS, from, to))),
        expected);
  }

  /** The release of this test lacks the field placementGroupName. A semicolon ends a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ec2:GetConsoleOutput | ec2:GetConsoleOutput;ec2:New | aws base: newly requires ec2:New
          [bucket] | [bucket] sshKeyName | newly requires bucket for sshKeyName
          [bucket] | [new];ec2:New;[bucket] | newly requires new for any manifest
          [bucket] | [new?] AWSMachine;ec2:New;[bucket] | newly requires new for AWSMachine
          [private-dns] &machines | [private-dns] | newly requires private-dns for type=Internal
          [bucket] | [new] placementGroupName;ec2:New;[bucket] |
          ec2:GetConsoleOutput | ; |
          ec2:GetConsoleOutput | ec2:GetConsoleOutput arn:*:ec2:*:*:instance/* |
          ec2:GetConsoleOutput | ec2:New arn:*:ec2:*:*:instance/* | aws base: newly requires ec2:New
          """)
  void aNewRequiredPermission(String from, String to, String expected) {
    ObjectNode fields = ApiSurface.fields();
    fields
        .findParents(".placementGroupName")
        .forEach(spec -> ((ObjectNode) spec).remove(".placementGroupName"));
    Map<Path, String> edited = edit(PublicSurface.POLICIES, from, to.replace(';', '\n'));

    assertFinding(
        findBreaks(
            "permissions",
            PermissionSurface.read(PublicSurface.POLICIES, fields),
            PermissionSurface.read(edited, fields)),
        expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {properties: {a: {}}} | {properties: {b: {}}} | .a: removed
          {required: [a]} | {required: [a, b]} | newly requires b
          {items: {enum: [A, B]}} | {items: {enum: [A]}} | []: enum changed
          {} | {enum: [A]} | enum changed from none
          {maxLength: 9} | {maxLength: 8} | maxLength changed
          {minimum: 0} | {minimum: 1} | minimum changed
          {} | {pattern: a} | pattern changed
          {type: string} | {type: integer} | type changed
          {default: [a]} | {default: [a, b]} | default changed
          {} | {properties: {a: {required: [b]}}} |
          {enum: [A], maximum: 1, minimum: 1} | {enum: [A, B], maximum: 2, minimum: 0} |
          {required: [a], enum: [A], pattern: a, description: a} | {} |
          """)
  void aChangedField(String before, String after, String expected) {
    assertFinding(findBreaks("fields", type(before), type(after)), expected);
  }

  /** In the last column, a semicolon separates the names. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          commands | {capi: {up: {--detach: {}}}} | {capi: {up: {}}} | ./capi up --detach
          settings | {capi.a: {default: 1}} | {capi.a: {default: 2}} | capi.a
          settings | {} | {required: [capi.a]} | capi.a
          routes | {/a: {GET: {query: [b]}}} | {/a: {GET: {}}} | GET /a
          routes | {/a: {/b PUT: {}}} | {/a: {/b PUT: {required: [a body]}}} | PUT /a/b
          routes | {/a: {GET: {}}} | {} | /a
          fields | {io.v1.A: {.spec: {.b: {}}}} | {io.v1.A: {.spec: {}}} | A.spec.b
          fields | {io.v1.A: {.spec: {}}} | {io.v1.A: {.spec: {required: [b]}}} | A.spec.b
          metrics | {libs: {capi_a: {labels: [b]}}} | {libs: {capi_a: {}}} | capi_a
          names | {reason: {Gone: {}}} | {reason: {}} | Gone
          names | {short name: {ma for Machine: {}}} | {short name: {}} | ma;Machine
          topics | {capi.a.v1: {cleanup: delete}} | {capi.a.v1: {cleanup: compact}} | capi.a.v1
          permissions | {aws: {base: {}}} | {aws: {base: {required: ["ec2:New arn:a"]}}} | ec2:New
          permissions | {aws: {}} | {aws: {required: [spot for any manifest]}} | aws;spot
          permissions | {aws: {}} | {aws: {required: [spot for a=B with pools]}} | aws;spot;a=B
          """)
  void aListedBreakIsAccepted(String area, String before, String after, String names) {
    assertAcceptedOnlyBy(
        names, findBreaks(area, ClassCluster.yaml(before), ClassCluster.yaml(after)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          'instanceType: ' | 'instanceType: x' | instanceType
          'instanceType: ' | 'tenancy: host\\n      instanceType: ' | tenancy
          'kind: KubeadmConfigTemplate\\nmeta' | 'kind: Other\\nmeta' | KubeadmConfigTemplate
          """)
  void aListedChangeOfATemplateIsAccepted(String from, String to, String name) {
    String text = Manual.text(LastRelease.MANIFESTS.resolve("aws-default.yaml"));
    String edited = text.replace(from.translateEscapes(), to.translateEscapes());

    assertAcceptedOnlyBy(
        "--infrastructure aws;default;" + name,
        TemplateComparison.findBreaks(
            "aws-default", LastRelease.parse(text), LastRelease.parse(edited)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          | `capi.a` is gone | Use `capi.b` | One name |;
          | `capi.a` is gone | | One name |; In the row with `capi.a`, add the step
          | `capi.a` is gone | None | One name |; In the row with `capi.a`, add the step
          | `capi.a` is gone |; In the row with `capi.a`, add the step
          | `capi.a` is gone | Use `capi.b` | - |; In the row with `capi.a`, add what users gain
          | capi.a is gone | Use `capi.b` | One name |; add a row with `capi.a`
          | `capi.b` is gone | Use `capi.a` | One name |; add a row with `capi.a`
          | `capi`, `capi.*` and `capi.a.b` | Remove them | One name |; add a row with `capi.a`
          `capi.a` is gone, so use `capi.b`; add a row with `capi.a`
          """)
  void aRowNeedsTheNameAStepAndAGain(String row, String expected) {
    assertText(notes(row).findOmissions(List.of(REMOVED_SETTING)), expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"## Breaking changes in 1.1", "## Breaking changes in 1.2\n## Changes"})
  void aRowInAnotherSectionAcceptsNothing(String headings) {
    String page = headings + "\n| `capi.a` is gone | Use `capi.b` | One name |";

    assertThat(new ReleaseNotes(page, "1.2.0").findOmissions(List.of(REMOVED_SETTING)))
        .containsExactly(
            "capi.a: removed. Under \"## Breaking changes in 1.2\", add a row with `capi.a` in its"
                + " first column, the step and the gain");
  }

  /** No other row accepts the breaks: neither one without a step, nor one with another name. */
  private static void assertAcceptedOnlyBy(String names, List<Break> breaks) {
    String row = "| `%s` | Take this step | Gain this |".formatted(names.replace(";", "` and `"));

    assertThat(breaks).isNotEmpty();
    assertThat(notes(row).findOmissions(breaks)).isEmpty();
    assertThat(notes(row.replace("Take this step", "")).findOmissions(breaks))
        .hasSameSizeAs(breaks);
    for (String name : names.split(";")) {
      assertThat(notes(row.replace("`" + name + "`", "`" + name + "2`")).findOmissions(breaks))
          .hasSameSizeAs(breaks);
    }
  }

  private static ReleaseNotes notes(String row) {
    return new ReleaseNotes("## Breaking changes in 1.2\n\n" + row, "1.2.0");
  }

  private static JsonNode type(String schema) {
    return JsonNodeFactory.instance
        .objectNode()
        .set("A", ApiSurface.field(ClassCluster.yaml(schema)));
  }

  private static Map<Path, String> edit(Map<Path, String> sources, String from, String to) {
    Map<Path, String> edited = new TreeMap<>(sources);
    edited.replaceAll((_, text) -> text.replace(from, to));
    assertThat(edited.equals(sources)).as("no source has %s", from).isFalse();
    return edited;
  }

  private static void assertFinding(List<Break> breaks, String expected) {
    assertText(breaks.stream().map(Break::description).toList(), expected);
  }

  /** Without an expected text, the change is accepted. */
  private static void assertText(List<String> breaks, String expected) {
    if (expected == null) {
      assertThat(breaks).isEmpty();
    } else {
      assertThat(breaks).singleElement().asString().contains(expected);
    }
  }
}
