package io.clusterapi.controlplane.operation.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.addons.CoreDnsSync;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.coredns.CoreDnsImage;
import io.clusterapi.workload.coredns.CorefileException;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Gives CoreDNS the image and configuration that belong to the control plane's version. */
@ApplicationScoped
class UpdateCoreDns implements OperationHandler {
  private final WorkloadVisits workload;

  UpdateCoreDns(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return CoreDnsSync.UPDATE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, UpdateCoreDns::update);
  }

  static OperationResult update(Visit visit) {
    Request request = visit.request();
    String repository = request.text("dnsImageRepository");
    String tag = request.text("dnsImageTag");
    try {
      visit
          .connection()
          .coreDns()
          .upgrade(
              new CoreDnsImage.Wanted(
                  request.text("version"),
                  request.text("imageRepository"),
                  repository,
                  tag,
                  Boolean.parseBoolean(request.text("resetsTag"))));
    } catch (CorefileException e) {
      // The user has to change the spec or the cluster. The planner retries after a pause.
      throw OperationFailure.terminal("CoreDnsNotUpgraded", e.getMessage());
    }
    // kubeadm upgrade would take the image from kubeadm-config.
    visit.connection().kubeadmConfig().update(current -> withDns(current, repository, tag));
    return OperationResult.done();
  }

  private static ObjectNode withDns(ObjectNode current, String repository, String tag) {
    if (repository.isEmpty() && tag.isEmpty() && current.path("dns").isEmpty()) {
      return current;
    }
    // The field "disabled" stays: it tells kubeadm that CoreDNS is the user's own.
    ObjectNode dns =
        current.withObjectProperty("dns").remove(List.of("imageRepository", "imageTag"));
    if (!repository.isEmpty()) {
      dns.put("imageRepository", repository);
    }
    if (!tag.isEmpty()) {
      dns.put("imageTag", tag);
    }
    return current;
  }
}
