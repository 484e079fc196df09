package io.clusterapi.azure.planning.aks;

import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.SecretKey;
import io.clusterapi.provider.managed.KubeconfigRenewal;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Secrets with a cluster's kubeconfigs. They depend on no part, so no update of the cluster
 * delays a renewal.
 */
public final class KubeconfigParts {
  private static final String VALUE = "value";

  private final AksCluster aks;
  private final Parts parts;
  private final String cluster;

  /** The keys of each Secret, by its name. */
  private final Map<String, Map<String, AksParams.Access>> secrets = new TreeMap<>();

  private final List<Hindrance> mistakes = new ArrayList<>();

  /**
   * @param cluster name of the Cluster
   */
  public KubeconfigParts(AksCluster aks, String cluster) {
    this.aks = aks;
    this.parts = aks.declaration().parts();
    this.cluster = cluster;
    add(ofServices(), VALUE, AksParams.Access.SERVICES);
    for (EmbeddedResource resource : aks.declaration().resources()) {
      resource.adminCredentials().ifPresent(place -> add(place, AksParams.Access.ADMIN));
      resource.userCredentials().ifPresent(place -> add(place, AksParams.Access.USER));
    }
    add(cluster + "-user-kubeconfig", VALUE, AksParams.Access.USER);
  }

  private String ofServices() {
    return cluster + "-" + KubeconfigRenewal.KEY;
  }

  private void add(SecretKey place, AksParams.Access access) {
    if (place.name().equals(ofServices()) && place.key().equals(VALUE)) {
      return;
    }
    if (!place.name().startsWith(cluster + "-")) {
      mistakes.add(
          Hindrance.mistake(
              ("%s specifies Secret %s, which could conflict with another cluster's Secret: choose a"
                      + " name that begins with \"%s-\"")
                  .formatted(place.field(), place.name(), cluster)));
    } else if (access == AksParams.Access.ADMIN && fact(AksParams.LOCAL_ACCOUNTS).equals("false")) {
      mistakes.add(
          Hindrance.mistake(
              ("%s requests an admin kubeconfig, which needs local accounts, but the AKS cluster has"
                      + " disabled them: remove that field")
                  .formatted(place.field())));
    } else {
      add(place.name(), place.key(), access);
    }
  }

  private void add(String secret, String key, AksParams.Access access) {
    secrets.computeIfAbsent(secret, _ -> new TreeMap<>()).putIfAbsent(key, access);
  }

  /** The parts with those of the Secrets. While the cluster is missing, its Secrets stay. */
  public DesiredParts addTo(DesiredParts others, String namespace, Instant now) {
    if (aks.id().isEmpty()) {
      return new DesiredParts(
          others.parts(), others.complete() && parts.part(KubeconfigRenewal.KEY).isEmpty());
    }
    String logins = fact(AksParams.LOCAL_ACCOUNTS) + " " + fact(AksParams.ENTRA);
    String authority =
        parts
            .part(KubeconfigRenewal.KEY)
            .map(part -> part.attribute(AksParams.AUTHORITY))
            .orElse("");
    long renewal = KubeconfigRenewal.current(parts, now, AksParams.LONGEST_RENEWAL.plusHours(1));
    DesiredParts all = others;
    for (Map.Entry<String, Map<String, AksParams.Access>> secret : secrets.entrySet()) {
      boolean first = secret.getKey().equals(ofServices());
      // The others follow the first Secret. Without local accounts they hold nothing that expires.
      boolean expires = first || fact(AksParams.LOCAL_ACCOUNTS).equals("true");
      PartSpec spec =
          PartSpec.of(
                  partKey(secret.getKey()),
                  AksParams.KUBECONFIG_KIND,
                  new AksParams.Kubeconfig(
                      aks.id().get(),
                      namespace,
                      secret.getKey(),
                      secret.getValue(),
                      logins + " " + (first ? aks.account().identity() : authority),
                      expires ? renewal : 0))
              .watched();
      all = all.with(first ? spec : spec.after(KubeconfigRenewal.KEY));
    }
    return all;
  }

  public List<Hindrance> hindrances() {
    return Stream.concat(
            mistakes.stream(),
            secrets.keySet().stream()
                .flatMap(name ->
                    Hindrance.of(parts.part(partKey(name)), "the kubeconfig")
                        .map(found -> found.about("Secret " + name))
                        .stream()))
        .toList();
  }

  private String partKey(String secret) {
    return secret.equals(ofServices()) ? KubeconfigRenewal.KEY : "secret/" + secret;
  }

  private String fact(String attribute) {
    return aks.part().map(part -> part.attribute(attribute)).orElse("");
  }
}
