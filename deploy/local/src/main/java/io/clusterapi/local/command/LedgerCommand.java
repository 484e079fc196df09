package io.clusterapi.local.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.StackRecords;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "ledger",
    description = "Shows what the simulated clouds were asked to create and delete.",
    mixinStandardHelpOptions = true)
final class LedgerCommand implements Callable<Integer> {
  /** The forms of the output. */
  enum Output {
    table,
    wide,
    json
  }

  @ParentCommand private Capi capi;

  @Option(
      names = "--live",
      description = "Lists only resources that still exist, or prints 'empty' if there are none.")
  private boolean live;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "table|wide|json",
      defaultValue = "table",
      description =
          "Output format: table fits the terminal, wide has all columns, and json has all fields.")
  private Output output;

  @Override
  public Integer call() {
    ProcessRecord simulator = new StackRecords(capi.state()).running().get(Component.SIMULATOR);
    if (simulator == null) {
      throw new Failure(
          "The simulator is not running. Only simulated clouds have a ledger.",
          "Start it: ./capi up --detach");
    }
    List<JsonNode> entries = LedgerReader.read(simulator.port(), live);
    if (output == Output.json) {
      capi.terminal().data(LedgerReader.json(entries));
    } else {
      capi.terminal().line(entries.isEmpty() ? "empty" : table(entries, output));
    }
    return 0;
  }

  private String table(List<JsonNode> entries, Output form) {
    String wide = wide(entries);
    int columns = capi.terminal().columns();
    return form == Output.wide || wide.lines().allMatch(line -> line.length() <= columns)
        ? wide
        : narrow(entries, columns);
  }

  /** Time, action and resource; long names are cut to the terminal's width. */
  static String narrow(List<JsonNode> entries, int columns) {
    return text(
            List.of(
                column("TIME", entry -> entry.path("time").asText("").replaceAll("^.*T|\\..*", "")),
                column("CLOUD", "cloud"),
                column("ACTION", "action"),
                column("TYPE", "type"),
                column("NAME OR ID", LedgerCommand::called)),
            entries)
        .lines()
        .map(line -> line.length() <= columns ? line : line.substring(0, columns - 3) + "...")
        .collect(Collectors.joining("\n"));
  }

  private static String called(JsonNode entry) {
    String name = entry.path("name").asText("");
    return name.isEmpty() ? shortened(entry.path("id").asText("")) : name;
  }

  private static String text(List<ColumnData<JsonNode>> columns, List<JsonNode> entries) {
    return AsciiTable.getTable(AsciiTable.NO_BORDERS, entries, columns)
        .lines()
        .map(String::stripTrailing)
        .collect(Collectors.joining("\n"));
  }

  private static String wide(List<JsonNode> entries) {
    return text(
        List.of(
            column("TICK", "tick"),
            column("TIME", entry -> milliseconds(entry.path("time").asText(""))),
            column("CLOUD", "cloud"),
            column("REGION", "region"),
            column("ACTION", "action"),
            column("TYPE", "type"),
            column("ID", entry -> shortened(entry.path("id").asText(""))),
            column("NAME", "name")),
        entries);
  }

  // 2026-11-22T13:17:33.528405594Z becomes 2026-11-22T13:17:33.528Z, which is precise enough.
  static String milliseconds(String time) {
    return time.replaceAll("(\\.\\d{3})\\d+Z$", "$1Z");
  }

  // For example arn:aws:elasticloadbalancing:eu-central-1:123456789012:targetgroup/a/b. Region and
  // kind have their own columns, and the account is always the same. JSON output has the whole
  // text.
  static String shortened(String id) {
    return id.startsWith("arn:") ? id.replaceFirst("^(?:[^:]*:){5}", "") : id;
  }

  private static ColumnData<JsonNode> column(String header, String field) {
    return column(header, entry -> entry.path(field).asText(""));
  }

  private static ColumnData<JsonNode> column(String header, Function<JsonNode, String> text) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .maxWidth(90)
        .with(text);
  }
}
