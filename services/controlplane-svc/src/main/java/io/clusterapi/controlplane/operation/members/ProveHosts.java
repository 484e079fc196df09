package io.clusterapi.controlplane.operation.members;

import io.clusterapi.certificates.Pem;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.ServiceAccountKeys;
import io.clusterapi.controlplane.planning.adoption.AdoptedMembers;
import io.clusterapi.controlplane.planning.adoption.HostProofs;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.HostAdopter.Write;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.etcd.EtcdView;
import io.clusterapi.workload.kubeadm.PublishedTrust;
import io.clusterapi.workload.node.NodeObservation;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks a cluster, with the keys of a backup, which of the younger hosts have joined it. */
@ApplicationScoped
class ProveHosts implements HostAdopter {

  private static final Duration LONGEST_VISIT = Duration.ofSeconds(45);

  private final WorkloadVisits workload;

  ProveHosts(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public HostAdoption examine(HostAdoption adoption, ClusterSnapshot snapshot) {
    Request request =
        new Request(
            Mapper.json()
                .createObjectNode()
                .put("namespace", snapshot.namespace())
                .put("cluster", snapshot.cluster()));
    try {
      return workload
          .visit(request, visit -> read(visit, snapshot))
          .ifNoItem()
          .after(LONGEST_VISIT)
          .failWith(
              () -> new Refused("the cluster does not respond. Check the network connection to it"))
          .await()
          .indefinitely()
          .judge(adoption, snapshot.views(MachineDesired.class))
          .examine(host -> AdoptedMembers.chooseTemplate(host, snapshot));
    } catch (OperationFailure failure) {
      return adoption.refuseAll(
          ("cannot connect to the cluster with the backup's credentials (%s)."
                  + " If the credentials were rotated after the backup, use a newer backup")
              .formatted(TextRedaction.redact(failure.getMessage())));
    } catch (Refused refusal) {
      return adoption.refuseAll(refusal.getMessage());
    }
  }

  @Override
  public List<Write> plan(HostAdoption adoption, ClusterSnapshot snapshot) {
    return AdoptedMembers.plan(adoption, snapshot);
  }

  private HostProofs read(Visit visit, ClusterSnapshot snapshot) {
    List<NodeObservation> nodes = visit.connection().nodes().list();
    Optional<KubeadmControlPlane> controlPlane =
        snapshot.all(KubeadmControlPlane.class).stream().findFirst();
    controlPlane.ifPresent(found -> checkKeys(visit, found, snapshot));
    return new HostProofs(
        nodes,
        controlPlane
            .filter(found -> !ControlPlaneSpecs.externalEtcd(found))
            .map(_ -> listMembers(visit, nodes)));
  }

  private List<EtcdMember> listMembers(Visit visit, List<NodeObservation> nodes) {
    EtcdView view =
        workload
            .etcd(visit)
            .view(
                nodes.stream()
                    .filter(NodeObservation::controlPlane)
                    .sorted(
                        Comparator.comparing(node -> node.unreachable() || node.unschedulable()))
                    .map(NodeObservation::name)
                    .toList());
    if (!view.quorate()) {
      throw new Refused("etcd has no quorum. Repair the control plane's instances");
    }
    return view.members();
  }

  /** New Machines would get retired keys. The handshakes notice only some rotations. */
  private static void checkKeys(
      Visit visit, KubeadmControlPlane controlPlane, ClusterSnapshot snapshot) {
    PublishedTrust trust = visit.connection().publishedTrust();
    boolean rotating =
        snapshot.all(CredentialRotation.class).stream()
            .anyMatch(one -> one.getStatus() == null || one.getStatus().finishedAt == null);
    require(
        visit,
        CertificatePurpose.CLUSTER_CA,
        own ->
            trust.readClusterInfo().stream()
                .map(Pem::certificates)
                .allMatch(published ->
                    HostProofs.isCurrentTrust(
                        Pem.certificates(own.certificate()), published, rotating)));
    require(
        visit,
        CertificatePurpose.FRONT_PROXY_CA,
        own ->
            trust.readFrontProxyAuthorities().stream()
                .map(Pem::certificates)
                .noneMatch(
                    trusted -> Collections.disjoint(trusted, Pem.certificates(own.certificate()))));
    boolean signsWithUsersKey =
        Mapper.toTree(controlPlane)
            .at("/spec/kubeadmConfigSpec/clusterConfiguration/apiServer/extraArgs")
            .findValuesAsText("name")
            .stream()
            .anyMatch(name -> name.startsWith("service-account-signing-"));
    require(
        visit,
        CertificatePurpose.SERVICE_ACCOUNT,
        own -> signsWithUsersKey || ServiceAccountKeys.trusts(own, trust.requestSampleToken()));
  }

  private static void require(
      Visit visit, CertificatePurpose purpose, Predicate<Credentials> isCurrent) {
    if (!isCurrent.test(visit.credentials(purpose))) {
      throw new Refused(
          ("the cluster uses a key that is not in the restored Secret %s."
                  + " Use a backup taken after the cluster's last credential rotation")
              .formatted(purpose.secretName(visit.request().cluster())));
    }
  }
}
