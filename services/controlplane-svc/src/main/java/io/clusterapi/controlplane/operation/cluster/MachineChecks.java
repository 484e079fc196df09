package io.clusterapi.controlplane.operation.cluster;

import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.check.MachineCheck;
import io.clusterapi.model.operations.UpgradeFinding;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks cluster-svc for the pre-flight's check of a new Machine in the cloud. */
public final class MachineChecks {
  /** Longer than cluster-svc waits for a provider. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(70);

  /**
   * @param certain whether the Machine cannot start; otherwise nobody has answered
   */
  public record Problem(boolean certain, String message) {
    public String reason() {
      return certain ? "MachineCannotStart" : "CloudNotChecked";
    }
  }

  private MachineChecks() {}

  /** The operation's request is the question. */
  public static Uni<Optional<Problem>> findProblem(ServiceClient services, OperationTry attempt) {
    return Uni.createFrom()
        .completionStage(() ->
            services
                .waiting(TIME_LIMIT.toMillis())
                .send(
                    Owner.CLUSTER,
                    HttpMethod.POST,
                    InternalCall.PATH + MachineCheck.CALL,
                    Map.of("Content-Type", "application/json"),
                    attempt.intent().request().getBytes(StandardCharsets.UTF_8))
                .toCompletionStage())
        .map(reply ->
            reply.ok()
                ? Mapper.value(reply.body(), MachineCheck.Answer.class).obstacles().stream()
                    .findFirst()
                    .map(MachineChecks::describe)
                : Optional.of(new Problem(false, "cluster-svc returned HTTP " + reply.code())))
        .onFailure()
        .recoverWithItem(Optional.of(new Problem(false, "cluster-svc does not answer")));
  }

  private static Problem describe(UpgradeFinding finding) {
    String found = finding.object + ": " + finding.message.replaceFirst("\\.$", "");
    return Boolean.TRUE.equals(finding.retryable)
        ? new Problem(false, found)
        : new Problem(true, found + ". " + finding.remedy);
  }
}
