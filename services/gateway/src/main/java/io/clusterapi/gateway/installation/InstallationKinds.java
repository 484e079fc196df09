package io.clusterapi.gateway.installation;

import io.clusterapi.model.Column;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Optional;

/** The read-only kinds that the gateway serves by itself. */
public final class InstallationKinds {
  /** The definition of each kind. Clients find versions and contracts by its labels. */
  static final Kind DEFINITION =
      kind(
          "apiextensions.k8s.io",
          "CustomResourceDefinition",
          "customresourcedefinitions",
          List.of("crd", "crds"),
          false,
          List.of(Groups.V1),
          List.of(new Column("Created At", "string", ".metadata.creationTimestamp", 0)));

  /** clusterctl's inventory. */
  public static final Kind PROVIDER =
      kind(
          "clusterctl.cluster.x-k8s.io",
          "Provider",
          "providers",
          List.of(),
          true,
          List.of("v1alpha3"),
          List.of(
              new Column("Age", "date", ".metadata.creationTimestamp", 0),
              new Column("Type", "string", ".type", 0),
              new Column("Provider", "string", ".providerName", 0),
              new Column("Version", "string", ".version", 0)));

  public static final List<Kind> ALL = List.of(DEFINITION, PROVIDER);

  private InstallationKinds() {}

  private static Kind kind(
      String group,
      String kind,
      String plural,
      List<String> shortNames,
      boolean namespaced,
      List<String> versions,
      List<Column> columns) {
    return new Kind(
        group,
        kind,
        plural,
        kind.toLowerCase(java.util.Locale.ROOT),
        shortNames,
        List.of(),
        namespaced,
        versions.getFirst(),
        versions,
        Owner.GATEWAY,
        GenericKubernetesResource.class,
        false,
        Optional.empty(),
        columns,
        false,
        true);
  }
}
