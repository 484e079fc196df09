package io.clusterapi.model.infrastructure.docker.descriptor;

import static io.clusterapi.model.KindEntry.AGE;
import static io.clusterapi.model.KindEntry.column;
import static io.clusterapi.model.KindEntry.entry;

import io.clusterapi.model.Column;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevClusterTemplate;
import io.clusterapi.model.infrastructure.docker.DevMachine;
import io.clusterapi.model.infrastructure.docker.DevMachinePool;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolTemplate;
import io.clusterapi.model.infrastructure.docker.DevMachineTemplate;
import java.util.List;

/** The kinds that provider-docker owns. */
final class DockerKinds {
  private static final Owner OWNER = Owner.provider(DockerDescriptor.NAME);

  static final List<Kind> ALL =
      List.of(
          entry(DevCluster.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devclusters")
              .onlyV1Beta2()
              .specRequired()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Provisioned", "string", ".status.initialization.provisioned"),
                  new Column("Endpoint", "string", ".spec.controlPlaneEndpoint.host", 1),
                  AGE)
              .build(),
          entry(DevClusterTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devclustertemplates")
              .onlyV1Beta2()
              .specRequired()
              .columns(AGE)
              .build(),
          entry(DevMachine.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devmachines")
              .onlyV1Beta2()
              .specRequired()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  new Column("Provider ID", "string", ".spec.providerID", 1),
                  column("Failure domain", "string", ".status.failureDomain"),
                  column("Provisioned", "string", ".status.initialization.provisioned"),
                  AGE)
              .build(),
          entry(DevMachineTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devmachinetemplates")
              .onlyV1Beta2()
              .specRequired()
              .status()
              .columns(AGE)
              .build(),
          entry(DevMachinePool.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devmachinepools")
              .onlyV1Beta2()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  column("Replicas", "integer", ".status.replicas"),
                  AGE)
              .build(),
          entry(DevMachinePoolTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("devmachinepooltemplates")
              .onlyV1Beta2()
              .specRequired()
              .columns(AGE)
              .build());

  private DockerKinds() {}
}
