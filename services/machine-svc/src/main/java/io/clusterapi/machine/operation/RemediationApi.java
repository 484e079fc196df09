package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.Mapper;
import io.clusterapi.text.TextFiles;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.apply.ClonedObjects;
import io.clusterapi.workload.apply.ClonedObjects.Template;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The Kubernetes API that serves remediation templates and requests, if it is configured. */
@ApplicationScoped
public class RemediationApi {
  private static final Duration LATER = Duration.ofMinutes(1);

  private final WorkloadClients clients;
  private final Optional<String> kubeconfig;

  public RemediationApi(
      Vertx vertx,
      @ConfigProperty(name = "capi.remediation.kubeconfig") Optional<String> kubeconfig) {
    this.clients =
        new WorkloadClients(
            vertx, Infrastructure.getDefaultWorkerPool(), WorkloadSettings.defaults());
    this.kubeconfig = kubeconfig;
  }

  /** An action on the objects that are cloned from the template of a request. */
  interface Action {
    void run(ClonedObjects objects, Template template, JsonNode request);
  }

  Uni<OperationResult> call(OperationTry attempt, Action action) {
    return Uni.createFrom()
        .item(() -> {
          connectAndRun(attempt, action);
          return OperationResult.done();
        })
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
  }

  private void connectAndRun(OperationTry attempt, Action action) {
    try {
      JsonNode request = Mapper.json().readTree(attempt.intent().request());
      Template template =
          new Template(
              request.path("apiVersion").asText(),
              request.path("kind").asText(),
              request.path("namespace").asText(),
              request.path("name").asText());
      if (kubeconfig.isEmpty()) {
        throw OperationFailure.throttled(
            MachineReason.RemediationTemplateNotFound.name(),
            "Error retrieving remediation template %s %s/%s: capi.remediation.kubeconfig is not set"
                .formatted(template.kind(), template.namespace(), template.name()),
            LATER);
      }
      try (WorkloadConnection connection =
          clients.connect("remediation", TextFiles.read(Path.of(kubeconfig.get())))) {
        action.run(connection.clonedObjects(), template, request);
      }
    } catch (WorkloadException e) {
      throw OperationFailure.transientProblem(
          e.problem() == Problem.NOT_FOUND
              ? MachineReason.RemediationTemplateNotFound.name()
              : e.problem().name(),
          e.getMessage(),
          e);
    } catch (IOException e) {
      throw OperationFailure.transientProblem(
          "KubeconfigUnreadable",
          "capi.remediation.kubeconfig cannot be read: " + PlainWords.of(e),
          e);
    }
  }
}
