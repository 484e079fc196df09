package io.clusterapi.e2e.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.CommandsPage;
import io.clusterapi.e2e.documents.SettingsInCode;
import io.clusterapi.e2e.documents.SettingsPage;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.events.ClusterDesired;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The check names each break that is planted in its real inputs, and accepts additions. */
class PlantedBreaksTest {
  @Test
  void aRemovedFlagAndANewRequiredOne() throws Exception {
    CommandSpec clusterctl = CommandsPage.program();
    ObjectNode before = CommandSurface.read(clusterctl);
    CommandSpec move = clusterctl.subcommands().get("move").getCommandSpec();
    move.remove(move.findOption("--dry-run"));
    move.addOption(OptionSpec.builder("--optional").build());
    move.addOption(OptionSpec.builder("--ticket").type(String.class).required(true).build());

    assertThat(findBreaks(before, CommandSurface.read(clusterctl)))
        .containsExactly(
            "clusterctl move --dry-run: removed", "clusterctl move: newly requires --ticket");
  }

  @Test
  void aChangedDefault() throws IOException {
    SettingsPage page = SettingsPage.read();
    ObjectNode before = PublicSurface.settings(page);
    page.uses()
        .replaceAll(
            use ->
                use.key().equals("capi.reconcile.at-once")
                    ? new SettingsInCode.Use(use.module(), use.key(), Optional.of("16"))
                    : use);

    assertThat(findBreaks(before, PublicSurface.settings(page)))
        .containsExactly("capi.reconcile.at-once: default changed from \"32\" to \"16\"");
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
            PermissionSurface.read(PublicSurface.POLICIES, fields),
            PermissionSurface.read(edited, fields)),
        expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ClusterDesired | 1 | found ClusterDesired.planted (int) in place of
      Meta | 999 | found ClusterDesired.meta.planted (int) in place of the end of Meta
      ClusterDesired | 999 |
      """)
  void aFieldInMidRecord(String record, int position, String expected) throws IOException {
    Schema real = ClusterDesired.getClassSchema();
    JsonNode edited = new ObjectMapper().readTree(real.toString());
    edited
        .at(record.equals("Meta") ? "/fields/0/type" : "")
        .withArrayProperty("fields")
        .insert(position, ClassCluster.yaml("{name: planted, type: int, default: 0}"));

    assertFinding(
        AvroLayout.findBreak(real, new Schema.Parser().parse(edited.toString())).stream().toList(),
        expected);
  }

  /** The type is that of the last field, where a change shifts no other field. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {type: enum, name: E, symbols: [A, B]} | A, B | A, B, C
      {type: enum, name: E, symbols: [A, B]} | A, B | B, A
      [int, string] | string | string, long
      [int, string] | int, string | string, int
      {type: long, logicalType: timestamp-millis} | millis | micros
      {type: map, values: {type: record, name: R, fields: []}} | [] | [{name: b, type: int}]
      {type: array, items: Top} | }}] | }}, {name: b, type: int}]
      """)
  void aChangedAvroType(String type, String from, String to) {
    String schema = "{type: record, name: Top, fields: [{name: a, type: %s}]}".formatted(type);

    assertThat(AvroLayout.findBreak(avro(schema), avro(schema))).isEmpty();
    assertThat(AvroLayout.findBreak(avro(schema), avro(schema.replace(from, to)))).isPresent();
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
    assertFinding(
        findBreaks(
            ApiSurface.field(ClassCluster.yaml(before)),
            ApiSurface.field(ClassCluster.yaml(after))),
        expected);
  }

  private static Schema avro(String yaml) {
    return new Schema.Parser().parse(ClassCluster.yaml(yaml).toString());
  }

  private static Map<Path, String> edit(Map<Path, String> sources, String from, String to) {
    Map<Path, String> edited = new TreeMap<>(sources);
    edited.replaceAll((file, text) -> text.replace(from, to));
    assertThat(edited.equals(sources)).as("no source has %s", from).isFalse();
    return edited;
  }

  private static List<String> findBreaks(JsonNode before, JsonNode after) {
    return SurfaceComparison.findBreaks("", before, after);
  }

  /** Without an expected text, the change is compatible. */
  private static void assertFinding(List<String> breaks, String expected) {
    if (expected == null) {
      assertThat(breaks).isEmpty();
    } else {
      assertThat(breaks).singleElement().asString().contains(expected);
    }
  }
}
