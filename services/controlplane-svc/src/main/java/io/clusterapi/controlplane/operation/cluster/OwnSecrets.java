package io.clusterapi.controlplane.operation.cluster;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads Secrets from this service's store for operations. One statement reads all Secrets of a
 * cluster, so they are consistent.
 */
@ApplicationScoped
public class OwnSecrets {
  private final ResourceStore store;

  public OwnSecrets(ResourceStore store) {
    this.store = store;
  }

  /**
   * The credentials of a cluster.
   *
   * @param kubeconfig the administrator's, empty when its Secret does not exist
   * @param certificates the certificates that exist
   */
  public record Access(Optional<Secret> kubeconfig, ClusterCertificates certificates) {}

  public Uni<Access> access(String namespace, String cluster) {
    String kubeconfig = ClusterSecrets.kubeconfigName(cluster);
    Set<String> names = certificateNames(cluster);
    names.add(kubeconfig);
    return find(namespace, names)
        .map(found ->
            new Access(
                Optional.ofNullable(found.get(kubeconfig)).map(OwnSecrets::secret),
                certificates(cluster, found)));
  }

  /** The cluster's certificates that exist. */
  public Uni<ClusterCertificates> certificates(String namespace, String cluster) {
    return find(namespace, certificateNames(cluster)).map(found -> certificates(cluster, found));
  }

  /** Those of these Secrets that exist, by name. */
  public Uni<Map<String, Secret>> named(String namespace, Set<String> names) {
    return find(namespace, names)
        .map(found ->
            found.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> secret(entry.getValue()))));
  }

  private Uni<Map<String, StoredResource>> find(String namespace, Set<String> names) {
    return store.find(Kinds.of(Secret.class), namespace, names);
  }

  private static Set<String> certificateNames(String cluster) {
    Set<String> names = new HashSet<>();
    for (CertificatePurpose purpose : CertificatePurpose.values()) {
      names.add(purpose.secretName(cluster));
    }
    return names;
  }

  private static ClusterCertificates certificates(
      String cluster, Map<String, StoredResource> found) {
    Map<CertificatePurpose, Credentials> certificates = new EnumMap<>(CertificatePurpose.class);
    for (CertificatePurpose purpose : CertificatePurpose.values()) {
      StoredResource stored = found.get(purpose.secretName(cluster));
      if (stored != null) {
        certificates.put(purpose, ClusterSecrets.read(secret(stored)));
      }
    }
    return new ClusterCertificates(certificates);
  }

  private static Secret secret(StoredResource stored) {
    return Mapper.fromTree(stored.object(), Secret.class);
  }
}
