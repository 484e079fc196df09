package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the Secrets and ConfigMaps that the spec of an object names. The providers' descriptors
 * know the fields of their kinds.
 */
public final class UsedSecrets {
  /**
   * The annotation that names a writer of a Cluster, class or template who may not read the
   * namespace's Secrets. A topology with such an input must not hand out Secrets.
   */
  public static final String RESTRICTED_BY = "capi.clusterapi.io/restricted-by";

  /** The annotation of an infrastructure machine that names the Secret with its bootstrap data. */
  public static final String BOOTSTRAP_DATA = "capi.clusterapi.io/bootstrap-data-secret";

  private static final String TEMPLATE = "Template";

  /** The kinds whose objects use Secrets or ConfigMaps. */
  public static final List<Kind> KINDS =
      Stream.concat(
              Stream.of(
                  kind(Groups.CLUSTER, "Cluster"),
                  kind(Groups.CLUSTER, "Machine"),
                  kind(Groups.CLUSTER, "MachineSet"),
                  kind(Groups.CLUSTER, "MachineDeployment"),
                  kind(Groups.CLUSTER, "MachinePool"),
                  kind(Groups.CONTROL_PLANE, "KubeadmControlPlane"),
                  kind(Groups.BOOTSTRAP, "KubeadmConfig"),
                  kind(Groups.BOOTSTRAP, "KubeadmConfigTemplate"),
                  kind(Groups.OPERATIONS, "SnapshotStore"),
                  kind(Groups.OPERATIONS, "CredentialRotation"),
                  kind(Groups.ADDONS, "HelmChartProxy"),
                  kind(Groups.ADDONS, "ClusterResourceSet")),
              Kinds.all().stream().filter(kind -> providerReader(kind).isPresent()))
          .toList();

  private UsedSecrets() {}

  /** Whether objects of a kind can name any, for their own use or for objects made from them. */
  public static boolean canBeNamedBy(Kind kind) {
    return KINDS.contains(kind) || instanceKind(kind).filter(KINDS::contains).isPresent();
  }

  /**
   * @param object in the storage version
   * @param identityNamespace holds the Secrets of the provider's cluster-scoped identities
   */
  public static List<UsedObject> find(Kind kind, JsonNode object, String identityNamespace) {
    if (!canBeNamedBy(kind)) {
      return List.of();
    }
    String namespace = object.at("/metadata/namespace").asText();
    Kind user = instanceKind(kind).orElse(kind);
    JsonNode spec = object.at(user.equals(kind) ? "/spec" : "/spec/template/spec");
    return providerReader(user)
        .map(reader -> reader.read(spec, namespace, identityNamespace).stream())
        .orElseGet(() -> findInCoreKind(user, spec, namespace))
        .filter(used -> !used.name().isEmpty() && !used.namespace().isEmpty())
        .toList();
  }

  private static Stream<UsedObject> findInCoreKind(Kind kind, JsonNode spec, String namespace) {
    return switch (kind.kind()) {
      // A Cluster finds its certificates by its own name.
      case "Cluster" -> Stream.empty();
      // With a configRef, machine-svc writes the name of a generated Secret here.
      case "Machine" ->
          spec.at("/bootstrap/configRef").isMissingNode()
              ? Stream.of(UsedObject.secret(namespace, spec.at("/bootstrap/dataSecretName")))
              : Stream.empty();
      case "MachineSet", "MachineDeployment", "MachinePool" ->
          Stream.of(
              UsedObject.secret(namespace, spec.at("/template/spec/bootstrap/dataSecretName")));
      case "SnapshotStore", "CredentialRotation" ->
          spec.findValues("secretName").stream().map(name -> UsedObject.secret(namespace, name));
      case "HelmChartProxy" ->
          Stream.concat(
                  spec.path("valuesFrom").findValues("secretName").stream(),
                  Stream.of(
                      spec.at("/credentials/secret/name"), spec.at("/tlsConfig/caSecret/name")))
              .map(name -> UsedObject.secret(namespace, name));
      case "ClusterResourceSet" ->
          spec.path("resources")
              .valueStream()
              .map(resource ->
                  new UsedObject(
                      resource.path("kind").asText(), namespace, resource.path("name").asText()));
      // The contents of files and the passwords of users, wherever a kind keeps its kubeadm part.
      default ->
          Stream.of("contentFrom", "passwdFrom")
              .flatMap(field -> spec.findValues(field).stream())
              .map(from -> UsedObject.secret(namespace, from.at("/secret/name")));
    };
  }

  private static Optional<UsedObject.Reader> providerReader(Kind kind) {
    return ProviderCatalog.of(kind.owner())
        .map(provider -> provider.usedSecrets().get(kind.kind()));
  }

  /** The kind of the objects that are made from a template; empty for other kinds. */
  private static Optional<Kind> instanceKind(Kind kind) {
    String name = kind.kind();
    return name.endsWith(TEMPLATE)
        ? Kinds.find(kind.group(), name.substring(0, name.length() - TEMPLATE.length()))
        : Optional.empty();
  }

  private static Kind kind(String group, String name) {
    return Kinds.find(group, name)
        .orElseThrow(() -> new IllegalStateException(name + " is not a known kind"));
  }
}
