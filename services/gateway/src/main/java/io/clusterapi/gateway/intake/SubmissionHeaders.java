package io.clusterapi.gateway.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestSubmitted;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/** Reads the headers that speak to the gateway. Others belong to the sender's tools. */
final class SubmissionHeaders {
  static final String ID = "capi-id";
  static final String ACTION = "capi-action";
  static final String NAMESPACE = "capi-namespace";
  static final String DRY_RUN = "capi-dry-run";

  private static final List<String> KNOWN = List.of(ACTION, DRY_RUN, ID, NAMESPACE);

  private static final Pattern PREFIX =
      Pattern.compile("(?i)^\\s*(x.)?capi(?=[^a-z]|action|namespace|id)");

  private static final Pattern ANY_DRY_RUN = Pattern.compile("(?i)dry.?run");
  private static final int MOST_WARNINGS = 10;

  private final Map<String, String> values = new HashMap<>();
  private final Set<String> ignored = new LinkedHashSet<>();

  /**
   * @throws Submission.Unreadable for a misspelled header, or one with two values
   */
  SubmissionHeaders(Headers headers) {
    for (Header header : headers) {
      String name = header.key();
      if (KNOWN.contains(name)) {
        String value = header.value() == null ? "" : new String(header.value(), UTF_8);
        if (!values.computeIfAbsent(name, _ -> value).equals(value)) {
          throw new Submission.Unreadable("header " + name + ": found two values; send one");
        }
      } else if (isNearMiss(name)) {
        throw new Submission.Unreadable(
            "header %s is unknown; remove it, or use one of %s"
                .formatted(name, String.join(", ", KNOWN)));
      } else if (ignored.size() < MOST_WARNINGS && PREFIX.matcher(name).find()) {
        ignored.add(name);
      }
    }
  }

  /** Ignoring such a header could turn a dry run into a change, or change another object. */
  private static boolean isNearMiss(String name) {
    if (ANY_DRY_RUN.matcher(name).find()) {
      return true;
    }
    Matcher prefix = PREFIX.matcher(name);
    if (!prefix.find()) {
      return false;
    }
    String word = name.substring(prefix.end()).toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    return word.equals("id")
        || word.equals("ns")
        || Stream.of("action", "namespace", "dryrun").anyMatch(known -> isTypo(word, known));
  }

  /** Whether at most one letter is missing, added, wrong or misplaced. */
  private static boolean isTypo(String word, String known) {
    return word.length() <= known.length() + 1
        && !Collections.disjoint(shortenings(word), shortenings(known));
  }

  /** The word itself, and the word without each of its letters. */
  private static List<String> shortenings(String word) {
    return IntStream.rangeClosed(0, word.length())
        .mapToObj(at -> new StringBuilder(word).delete(at, at + 1).toString())
        .toList();
  }

  List<String> warnings() {
    return ignored.stream()
        .map(name ->
            "header %s is unknown and has no effect; the supported headers are %s"
                .formatted(Results.cut(name), String.join(", ", KNOWN)))
        .toList();
  }

  String text(String name) {
    return values.getOrDefault(name, "");
  }

  ManifestAction action() {
    return chooses(ACTION, "apply", "delete") ? ManifestAction.DELETE : ManifestAction.APPLY;
  }

  boolean dryRun() {
    return chooses(DRY_RUN, "false", "true");
  }

  /** A header beside an Avro value may only repeat its field. */
  void requireAgreement(ManifestSubmitted fields) {
    require(ID, text(ID).equals(fields.getId()), "id");
    require(ACTION, action() == fields.getAction(), "action");
    require(DRY_RUN, dryRun() == fields.getDryRun(), "dryRun");
    require(
        NAMESPACE,
        Submission.orDefault(text(NAMESPACE)).equals(Submission.orDefault(fields.getNamespace())),
        "namespace");
  }

  private void require(String name, boolean agrees, String field) {
    if (values.containsKey(name) && !agrees) {
      throw new Submission.Unreadable(
          ("header %s: found \"%s\", but the field %s of the record's Avro value has a different"
                  + " value; remove the header, and set only the field")
              .formatted(name, text(name), field));
    }
  }

  private boolean chooses(String name, String usual, String other) {
    String value = values.getOrDefault(name, usual);
    if (!value.equalsIgnoreCase(usual) && !value.equalsIgnoreCase(other)) {
      throw new Submission.Unreadable(
          "header %s: expected %s or %s, found \"%s\"".formatted(name, usual, other, value));
    }
    return value.equalsIgnoreCase(other);
  }
}
