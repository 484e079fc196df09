package io.clusterapi.simulator.machine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;

/**
 * A control plane that a cloud runs without machines.
 *
 * @param version such as {@code v1.35.5}
 * @param authority the certificate of its CA, PEM
 * @param authorityKey the CA's key, PEM
 * @param addons whether a new cluster gets a network plug-in, kube-proxy and CoreDNS
 * @param nodeRoles the roles of its node groups, which the cloud enters in aws-auth
 */
public record HostedCluster(
    String name,
    String host,
    int port,
    String version,
    String serviceRange,
    String authority,
    String authorityKey,
    boolean addons,
    Set<String> nodeRoles,
    Gate gate) {
  /** A user of the Kubernetes API. */
  public record Identity(String name, Set<String> groups) {}

  /** The cloud's decisions on access. Each gets the data of the ConfigMap kube-system/aws-auth. */
  public interface Gate {
    Optional<Identity> identify(String token, JsonNode mappings);

    boolean admits(Machine machine, JsonNode mappings);
  }

  public String endpoint() {
    return host + ":" + port;
  }

  /** Leaves the key out. */
  @Override
  public String toString() {
    return name;
  }
}
