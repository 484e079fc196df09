package io.clusterapi.local.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.deadletter.DeadLetter;
import io.clusterapi.local.deadletter.DeadLetterBox;
import io.clusterapi.local.deadletter.DeadLetterBox.Redriven;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topics;
import io.clusterapi.text.ControlCharacters;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

@Command(
    name = "dlq",
    description =
        "Lists, republishes or discards dead letters: Kafka records that a service could not read or apply.",
    mixinStandardHelpOptions = true)
final class DeadLetterCommand implements Runnable {
  /** The forms of the output. */
  enum Output {
    table,
    json
  }

  @ParentCommand private Capi capi;
  @Spec private CommandSpec spec;

  @Option(
      names = "--topic",
      scope = ScopeType.INHERIT,
      description = "Selects only records from this topic, such as capi.machine.commands.v1.")
  private String topic;

  @Mixin private KafkaBroker broker;

  private KafkaPrefix prefix = KafkaPrefix.NONE;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Specify a subcommand, for example: ./capi dlq list");
  }

  @Command(
      description = "Lists the pending dead letters, and why they failed.",
      mixinStandardHelpOptions = true)
  int list(
      @Option(
              names = "--all",
              description = "Includes records that were already republished or discarded.")
          boolean all,
      @Option(
              names = {"-o", "--output"},
              paramLabel = "table|json",
              defaultValue = "table",
              description = "Output format.")
          Output output) {
    List<DeadLetter> letters = with(box -> box.list(chosen(), all));
    if (output == Output.json) {
      capi.terminal().data(json(letters));
    } else {
      capi.terminal().line(letters.isEmpty() ? "empty" : table(letters));
    }
    return 0;
  }

  @Command(
      description =
          "Republishes the pending dead letters unchanged. Fix the cause of their failure first.",
      mixinStandardHelpOptions = true)
  int redrive() {
    Redriven redriven = with(box -> box.redrive(chosen()));
    capi.terminal()
        .line(
            "%d %s published again. To list any that are rejected again: ./capi dlq list"
                .formatted(redriven.published(), records(redriven.published())));
    if (redriven.outdated() > 0) {
      capi.terminal()
          .line(
              "%d %s skipped, because the original topic already has a newer state of the same object."
                  .formatted(redriven.outdated(), records(redriven.outdated())));
    }
    for (DeadLetter lost : redriven.lost()) {
      capi.terminal()
          .line(
              ("The record %s@%d was too large to keep as a dead letter, and its topic no longer has it."
                      + " Publish the original record again.")
                  .formatted(prefix.add(lost.from()), lost.offset()));
    }
    return redriven.lost().isEmpty() ? 0 : 1;
  }

  @Command(
      description = "Discards the pending dead letters without republishing them.",
      mixinStandardHelpOptions = true)
  int discard() {
    int discarded = with(box -> box.discard(chosen()));
    capi.terminal().line("%d %s discarded.".formatted(discarded, records(discarded)));
    return 0;
  }

  private static String records(int number) {
    return number == 1 ? "record" : "records";
  }

  private Optional<String> chosen() {
    if (topic == null || Topics.named(topic) != null) {
      return Optional.ofNullable(topic);
    }
    if (Topics.named(prefix.remove(topic)) == null) {
      throw new Failure(
          "There is no topic '%s'.".formatted(topic),
          "Choose from: "
              + Topics.ALL.stream()
                  .map(each -> prefix.add(each.name()))
                  .collect(Collectors.joining(", ")));
    }
    return Optional.of(prefix.remove(topic));
  }

  private <T> T with(Function<DeadLetterBox, T> act) {
    return broker.with(
        capi,
        client -> {
          prefix = KafkaPrefix.of(client);
          return act.apply(new DeadLetterBox(client));
        });
  }

  private String json(List<DeadLetter> letters) {
    ArrayNode all = new ObjectMapper().createArrayNode();
    for (DeadLetter letter : letters) {
      byte[] value = letter.letter().value();
      all.addObject()
          .put("topic", prefix.add(letter.from().topic()))
          .put("partition", letter.from().partition())
          .put("offset", letter.offset())
          .put("key", letter.key())
          .put("reason", letter.reason())
          .put("time", letter.at().toString())
          .put("bytes", value == null ? 0 : value.length);
    }
    return all.toPrettyString();
  }

  private String table(List<DeadLetter> letters) {
    String table =
        AsciiTable.getTable(
            AsciiTable.NO_BORDERS,
            letters,
            List.of(
                column("TIME", letter -> LedgerCommand.milliseconds(letter.at().toString())),
                column("TOPIC", letter -> prefix.add(letter.from().topic())),
                column("PLACE", letter -> letter.from().partition() + "@" + letter.offset()),
                column("KEY", letter -> shown(letter.key())),
                column("REASON", letter -> shown(letter.reason()))));
    return table.lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
  }

  private static String shown(String text) {
    String plain = ControlCharacters.escape(text);
    return plain.length() <= 100 ? plain : plain.substring(0, 99) + "…";
  }

  private static ColumnData<DeadLetter> column(String header, Function<DeadLetter, String> text) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .maxWidth(110)
        .with(text);
  }
}
