package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.stream.Stream;

/** Runs the shipped rules in gopher-lua and cel-go. .ci/install builds the program. */
final class Judge implements AutoCloseable {
  record Verdict(Health health, String message) {}

  private final Process process;
  private final Writer questions;
  private final BufferedReader answers;

  Judge() throws IOException {
    ObjectNode rules = Mapper.json().createObjectNode();
    rules.set(
        "argo", Manifests.value(Files.readString(HealthFiles.ARGO), Limits.DEFAULT).path("data"));
    rules.set(
        "flux",
        Manifests.value(Files.readString(HealthFiles.FLUX), Limits.DEFAULT)
            .at("/spec/healthCheckExprs"));
    process = new ProcessBuilder("capi-gitops").redirectErrorStream(true).start();
    questions = process.outputWriter(StandardCharsets.UTF_8);
    answers = process.inputReader(StandardCharsets.UTF_8);
    questions.write(rules + "\n");
  }

  /** Fails unless both tools agree, in each version of the object. */
  Verdict judge(ObjectNode object) {
    Verdict verdict = ask(object);
    String older = object.path("apiVersion").asText().replaceFirst("/.*", "/v1beta1");
    if (Conversion.serves(older, object.path("kind").asText())) {
      assertThat(ask(Conversion.shown(object, older)))
          .as("v1beta1 of %s", object)
          .isEqualTo(verdict);
    }
    return verdict;
  }

  private synchronized Verdict ask(ObjectNode object) {
    try {
      questions.write(object + "\n");
      questions.flush();
      String line = answers.readLine();
      assertThat(line).as("the answer for %s", object).startsWith("{");
      JsonNode answer = Mapper.json().readTree(line);
      boolean explained = !answer.path("message").asText().isEmpty();
      return Stream.of(Health.values())
          .filter(health -> health != Health.READY || !explained)
          .filter(health ->
              health.argo.equals(answer.path("argo").asText())
                  && health.flux.equals(answer.path("flux").asText()))
          .map(health -> new Verdict(health, answer.path("message").asText()))
          .findFirst()
          .orElseThrow(() -> new AssertionError("the tools differ: " + line + " for " + object));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
  }
}
