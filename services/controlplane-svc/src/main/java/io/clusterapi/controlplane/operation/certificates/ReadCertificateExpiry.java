package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.machines.CertificateExpiry;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;

/** Reads when the serving certificate of a Node's API server expires. */
@ApplicationScoped
class ReadCertificateExpiry implements OperationHandler {
  private final WorkloadVisits workload;

  ReadCertificateExpiry(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return CertificateExpiry.READ;
  }

  @Override
  public boolean writesOutside(OperationIntent intent) {
    return false;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, ReadCertificateExpiry::read);
  }

  private static OperationResult read(Visit visit) {
    Instant end =
        visit
            .connection()
            .apiServerCertificate(visit.request().json().path("port").asInt())
            .readExpiry(visit.request().text("node"));
    return OperationResult.of(
        Mapper.json().createObjectNode().put("end", end.toString()).toString());
  }
}
