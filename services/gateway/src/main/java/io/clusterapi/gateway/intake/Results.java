package io.clusterapi.gateway.intake;

import io.clusterapi.events.FieldProblem;
import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.Outcome;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.redaction.TextRedaction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Makes results that are fit for a topic: without stored values, and far below 1 MiB. */
final class Results {
  private static final int LONGEST_MESSAGE = 16_000;
  private static final int LONGEST_TEXT = 1_000;
  private static final int MOST_ENTRIES = 50;

  private Results() {}

  /** The only result of a submission whose objects are not tried. */
  static ManifestResult refuseWhole(String submission, ManifestAction action, ApiFailure failure) {
    ManifestResult.Builder result =
        ManifestResult.newBuilder()
            .setSubmission(submission)
            .setAction(action)
            .setDocument(-1)
            .setTotal(1);
    return finish(refuse(result, Answer.of(failure)), text -> text);
  }

  static ManifestResult.Builder refuse(ManifestResult.Builder result, Answer reply) {
    return result
        .setOutcome(Outcome.REFUSED)
        .setCode(reply.code())
        .setReason(reply.body().path("reason").asText(""))
        .setMessage(reply.message())
        .setProblems(
            reply
                .body()
                .at("/details/causes")
                .valueStream()
                .map(cause ->
                    new FieldProblem(
                        cause.path("field").asText(""), cause.path("message").asText("")))
                .toList());
  }

  /**
   * A result is the answer to the writer, but on a topic. So it quotes only values that the
   * submission has published already, and no value of the stored object.
   */
  static ManifestResult redact(ManifestResult.Builder result, ManifestObject submitted) {
    // Admission puts a "v" before a version that lacks it, and then quotes the result.
    String json =
        submitted.tree().findValuesAsText("version").stream()
            .map(version -> "\"v" + version + "\"")
            .collect(Collectors.joining("", submitted.tree().toString(), ""));
    return finish(result, text -> TextRedaction.redactAnswer(text, json));
  }

  private static ManifestResult finish(ManifestResult.Builder draft, UnaryOperator<String> hide) {
    ManifestResult result = draft.build();
    result.setKind(cut(result.getKind()));
    result.setNamespace(cut(result.getNamespace()));
    result.setName(cut(result.getName()));
    result.setReason(cut(result.getReason()));
    result.setMessage(cut(hide.apply(result.getMessage()), LONGEST_MESSAGE));
    result.setWarnings(
        result.getWarnings().stream().limit(MOST_ENTRIES).map(hide).map(Results::cut).toList());
    result.setProblems(
        result.getProblems().stream()
            .limit(MOST_ENTRIES)
            .map(problem ->
                new FieldProblem(cut(problem.getField()), cut(hide.apply(problem.getMessage()))))
            .toList());
    return result;
  }

  static String cut(String text) {
    return cut(text, LONGEST_TEXT);
  }

  private static String cut(String text, int longest) {
    return text == null || text.length() <= longest ? text : text.substring(0, longest) + "...";
  }
}
