package io.clusterapi.clusterctl.qualify;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.clusterctl.validate.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.redaction.TextRedaction;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Prints the progress of a qualification, and saves it after each step. Both are redacted. */
public final class QualificationReport {
  private static final int MAX_LINES = 200;

  /** The subscription in an Azure resource ID, and the account ID in an ARN. */
  private static final Pattern ACCOUNT_ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}(?=/)|(?<=:)\\d{12}(?=:)");

  private record Step(String name, Verdict result, long seconds, List<String> output) {}

  private final ObjectNode facts;
  private final Set<String> secrets;
  private final Consumer<String> screen;
  private final Consumer<String> file;
  private final List<Step> steps = new ArrayList<>();
  private final Deque<String> output = new ArrayDeque<>();

  /**
   * @param facts the first fields of the report
   * @param file replaces the content of the report's file
   */
  public QualificationReport(
      ObjectNode facts, Set<String> secrets, Consumer<String> screen, Consumer<String> file) {
    this.facts = facts.deepCopy().put("result", "unfinished").put("simulated", false);
    this.secrets = secrets;
    this.screen = screen;
    this.file = file;
    file.accept(toJson());
  }

  void begin(String step) {
    screen.accept("");
    screen.accept("== " + step);
  }

  synchronized void log(String text) {
    for (String line : TextRedaction.withoutPemBlocks(text.lines().toList())) {
      String redacted = TextRedaction.redact(line, secrets);
      screen.accept("  " + redacted);
      output.add(ACCOUNT_ID.matcher(redacted).replaceAll(TextRedaction.HIDDEN));
      if (output.size() > MAX_LINES) {
        output.remove();
      }
    }
  }

  synchronized void end(String step, Verdict result, Duration taken) {
    steps.add(new Step(step, result, taken.toSeconds(), List.copyOf(output)));
    output.clear();
    save();
  }

  void markSimulated() {
    facts.put("simulated", true);
  }

  /** A rehearsal on the simulator can pass, although its Nodes cannot be validated. */
  Verdict finish() {
    boolean simulated = facts.path("simulated").asBoolean();
    Verdict result =
        Verdict.worst(
            steps.stream()
                .filter(step ->
                    !(simulated
                        && step.name().startsWith("validate")
                        && step.result() == Verdict.NOT_TESTED
                        && !step.output().isEmpty()))
                .map(Step::result));
    facts.put("result", result.words());
    save();
    screen.accept("");
    steps.forEach(step ->
        screen.accept(
            "%-11s %-18s %s"
                .formatted(
                    step.result().words(),
                    step.name(),
                    Ages.of(Duration.ofSeconds(step.seconds())))));
    screen.accept("");
    if (simulated) {
      screen.accept("The Nodes were simulated, so this result says nothing about a real cloud.");
    }
    return result;
  }

  /** A full disk must not prevent the cleanup. */
  private void save() {
    try {
      file.accept(toJson());
    } catch (Failure failure) {
      screen.accept("Warning: " + failure.getMessage());
    }
  }

  private String toJson() {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter().withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
    try {
      return Mapper.json()
              .writer(printer)
              .writeValueAsString(facts.deepCopy().putPOJO("steps", steps))
          + "\n";
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
