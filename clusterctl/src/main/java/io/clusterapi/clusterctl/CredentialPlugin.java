package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The program of a kubeconfig's {@code exec}, which prints a token or a client certificate. EKS,
 * AKS, GKE, Teleport and Pinniped need one. The package's comment says why fabric8 does not run it.
 */
final class CredentialPlugin {
  private static final Duration RENEW_BEFORE = Duration.ofSeconds(30);
  private static final int LONGEST_OUTPUT = 1 << 20;

  private final JsonNode exec;
  private final ObjectNode cluster;
  private final Path kubeconfig;
  private Credential credential;
  private Instant renewAt = Instant.MIN;

  /**
   * @param cluster the cluster's details, passed to the program with {@code provideClusterInfo}
   */
  CredentialPlugin(JsonNode exec, ObjectNode cluster, Path kubeconfig) {
    this.exec = exec;
    this.cluster = cluster;
    this.kubeconfig = kubeconfig;
  }

  /** Runs the program at the first call, and again when its credential is about to expire. */
  synchronized Credential credential(Instant now) {
    if (!now.isBefore(renewAt)) {
      JsonNode status = Connection.parse(run()).path("status");
      Credential printed =
          new Credential(
              text(status, "token").filter(token -> token.matches("\\p{Graph}+")),
              text(status, "clientCertificateData"),
              text(status, "clientKeyData"));
      if (printed.token().isEmpty() && !printed.hasCertificate()) {
        throw failure(
            "printed neither status.token nor status.clientCertificateData with status.clientKeyData",
            "Run the credential plugin yourself to see what it prints.");
      }
      renewAt = expiry(status.path("expirationTimestamp").asText("")).minus(RENEW_BEFORE);
      credential = printed;
    }
    return credential;
  }

  private static Optional<String> text(JsonNode status, String field) {
    return Optional.of(status.path(field).asText("")).filter(text -> !text.isEmpty());
  }

  private Instant expiry(String text) {
    try {
      return text.isEmpty() ? Instant.MAX : OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException _) {
      throw failure(
          "printed a status.expirationTimestamp that is not a valid time", "Update the plugin.");
    }
  }

  private String run() {
    String program = exec.path("command").asText();
    List<String> command = new ArrayList<>();
    command.add(
        program.contains("/")
            ? kubeconfig.toAbsolutePath().resolveSibling(program).toString()
            : program);
    exec.path("args").forEach(argument -> command.add(argument.asText()));
    boolean interactive =
        System.console() != null && !exec.path("interactiveMode").asText().equals("Never");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .redirectInput(
                interactive ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE);
    for (JsonNode variable : exec.path("env")) {
      builder.environment().put(variable.path("name").asText(), variable.path("value").asText());
    }
    builder.environment().put("KUBERNETES_EXEC_INFO", request(interactive));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      byte[] output = process.getInputStream().readNBytes(LONGEST_OUTPUT);
      if (output.length == LONGEST_OUTPUT) {
        process.destroy();
        throw failure("printed more than 1 MiB", "Correct exec.command.");
      }
      int code = process.onExit().join().exitValue();
      if (code != 0) {
        throw failure("failed with exit code " + code, "Log in again, then repeat the command.");
      }
      return new String(output, StandardCharsets.UTF_8);
    } catch (IOException _) {
      throw failure(
          "cannot be started",
          exec.path("installHint")
              .asText("Install the credential plugin, or correct exec.command in the kubeconfig."));
    }
  }

  private String request(boolean interactive) {
    ObjectNode request =
        cluster
            .objectNode()
            .put("apiVersion", exec.path("apiVersion").asText())
            .put("kind", "ExecCredential");
    ObjectNode spec = request.putObject("spec").put("interactive", interactive);
    if (exec.path("provideClusterInfo").asBoolean()) {
      spec.set("cluster", cluster);
    }
    return request.toString();
  }

  private Failure failure(String what, String next) {
    return new Failure(
        "The credential plugin \"%s\" in the kubeconfig %s %s."
            .formatted(exec.path("command").asText(), kubeconfig, what),
        next);
  }
}
