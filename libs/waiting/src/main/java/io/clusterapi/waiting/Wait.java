package io.clusterapi.waiting;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a cluster waits for. Its texts are single lines without control characters.
 *
 * @param text one sentence without its full stop
 * @param detail the explanation of the object, or empty
 * @param object {@code KIND/NAME} of the object with the cause, or empty
 * @param since RFC 3339, or empty
 * @param next what a person can do, the best choice first
 * @param hold a rule that also holds the cluster's change, and will remain; else null
 * @param unread the kinds that could not be read. The true cause may be among them.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonPropertyOrder({
  "cause",
  "text",
  "detail",
  "object",
  "since",
  "deadline",
  "overdue",
  "responsible"
})
public record Wait(
    Cause cause,
    String text,
    String detail,
    String object,
    String since,
    List<Step> next,
    Wait hold,
    List<String> unread,
    @JsonIgnore Outlook outlook) {
  private static final int LONGEST_TEXT = 800;
  private static final Pattern GAPS = Pattern.compile("[\\s\\p{Cc}\\p{Cf}]+");

  /**
   * @param command can be pasted into a shell
   * @param fix null unless the effect is {@link Effect#Fix}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Step(String text, String command, Effect effect, Fix fix) {
    public Step {
      if ((effect == Effect.Fix) != (fix != null)) {
        throw new IllegalArgumentException(
            "A step must specify a Fix if, and only if, its effect is Fix");
      }
      text = clean(text);
      command = clean(command);
    }
  }

  public Wait {
    text = clean(text);
    detail = clean(detail);
    object = clean(object);
    since = clean(since);
    next = List.copyOf(next);
    unread = List.copyOf(unread);
  }

  static Wait of(Cause cause, String text) {
    return new Wait(
        cause, text, "", "", "", List.of(), null, List.of(), Outlook.of(cause.promise()));
  }

  /** An overdue wait keeps its cause, but needs a repair. */
  @JsonProperty
  public Need need() {
    return overdue() ? Need.Repair : cause.need();
  }

  /** When the next progress is due, in RFC 3339. Empty unless the cause needs only time. */
  @JsonProperty
  public String deadline() {
    return outlook.deadline();
  }

  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean overdue() {
    return outlook.overdue();
  }

  /** Who must make that progress. Empty without a deadline. */
  @JsonProperty
  public String responsible() {
    return deadline().isEmpty() ? "" : outlook.promise().responsible();
  }

  Wait about(JsonNode subject) {
    String key = Facts.kind(subject) + "/" + Facts.name(subject);
    return new Wait(cause, text, detail, key, since, next, hold, unread, outlook);
  }

  /** Takes the explanation and the time from a condition. */
  Wait because(Reported condition) {
    return detail(condition.sentence()).since(condition.since());
  }

  Wait text(String sentence) {
    return new Wait(cause, sentence, detail, object, since, next, hold, unread, outlook);
  }

  Wait detail(String explanation) {
    return new Wait(cause, text, explanation, object, since, next, hold, unread, outlook);
  }

  Wait since(String time) {
    return new Wait(cause, text, detail, object, time, next, hold, unread, outlook);
  }

  Wait look(String advice, String command) {
    return step(Effect.Look, advice, command);
  }

  /**
   * @param values complete the advice
   */
  Wait fix(Fix fix, String command, Object... values) {
    return withSteps(
        next.stream(), Stream.of(new Step(fix.advice(values), command, Effect.Fix, fix)));
  }

  /** Only {@link LastResorts} adds a step that destroys. */
  Wait step(Effect effect, String advice, String command) {
    return withSteps(next.stream(), Stream.of(new Step(advice, command, effect, null)));
  }

  Wait lookFirst(String advice, String command) {
    return withSteps(Stream.of(new Step(advice, command, Effect.Look, null)), next.stream());
  }

  private Wait withSteps(Stream<Step> first, Stream<Step> last) {
    List<Step> steps = Stream.concat(first, last).toList();
    return new Wait(cause, text, detail, object, since, steps, hold, unread, outlook);
  }

  /**
   * Leaves the first step to {@link Deadlines}.
   *
   * @param routine whether the rule knows that the work goes on by itself
   * @param command shows the details
   */
  Wait unattended(boolean routine, String command) {
    return with(new Outlook(outlook.promise(), command, routine, "", false));
  }

  /** Replaces the promise of the cause. */
  Wait expecting(Promise promise) {
    return with(new Outlook(promise, outlook.command(), outlook.routine(), "", false));
  }

  Wait with(Outlook other) {
    return new Wait(cause, text, detail, object, since, next, hold, unread, other);
  }

  Wait with(Wait otherHold, List<String> unreadKinds) {
    return new Wait(cause, text, detail, object, since, next, otherHold, unreadKinds, outlook);
  }

  /** Each step that builds a Wait cleans all its texts again, for each of thousands of Machines. */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return !text.contains("  ");
  }

  private static String clean(String raw) {
    String line = isPlain(raw) ? raw.strip() : GAPS.matcher(raw).replaceAll(" ").strip();
    return line.length() > LONGEST_TEXT ? line.substring(0, LONGEST_TEXT) + "..." : line;
  }
}
