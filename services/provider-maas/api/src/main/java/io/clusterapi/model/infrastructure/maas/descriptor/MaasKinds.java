package io.clusterapi.model.infrastructure.maas.descriptor;

import static io.clusterapi.model.KindEntry.AGE;
import static io.clusterapi.model.KindEntry.column;
import static io.clusterapi.model.KindEntry.entry;

import io.clusterapi.model.Column;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasClusterTemplate;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import java.util.List;

/** The kinds that provider-maas owns. */
final class MaasKinds {
  private static final Owner OWNER = Owner.provider(MaasDescriptor.NAME);

  static final List<Kind> ALL =
      List.of(
          entry(MaasCluster.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("maasclusters")
              .onlyV1Beta1()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("Ready", "string", ".status.ready"),
                  new Column("Endpoint", "string", ".spec.controlPlaneEndpoint.host", 1),
                  AGE)
              .build(),
          entry(MaasClusterTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("maasclustertemplates")
              .onlyV1Beta1()
              .columns(AGE)
              .build(),
          entry(MaasMachine.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("maasmachines")
              .onlyV1Beta1()
              .status()
              .columns(
                  column("Cluster", "string", ".metadata.labels.cluster\\.x-k8s\\.io/cluster-name"),
                  column("State", "string", ".status.machineState"),
                  column("Ready", "string", ".status.ready"),
                  column("ProviderID", "string", ".spec.providerID"),
                  column(
                      "Machine",
                      "string",
                      ".metadata.ownerReferences[?(@.kind==\"Machine\")].name"))
              .build(),
          entry(MaasMachineTemplate.class, Groups.INFRASTRUCTURE, OWNER)
              .plural("maasmachinetemplates")
              .onlyV1Beta1()
              .status()
              .columns(AGE)
              .build());

  private MaasKinds() {}
}
