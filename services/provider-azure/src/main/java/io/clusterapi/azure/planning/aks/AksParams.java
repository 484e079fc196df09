package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.provider.part.PartState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Kinds, keys, parameters and attributes of the parts of an AKS cluster. */
public final class AksParams {
  public static final String SUBSCRIPTION_KIND = "azure/aks-subscription";
  public static final String VACANCY_KIND = "azure/aks-vacancy";
  public static final String KUBECONFIG_KIND = "azure/aks-kubeconfig";

  public static final String KEY_CLUSTER = "cluster";

  /** Key and attribute of the lookup in the credentials. */
  public static final String SUBSCRIPTION = "subscription";

  /** Attribute: Azure's provisioning state. */
  public static final String STATE = "state";

  /** Attribute: the resource has once been ready. */
  public static final String WORKED = "worked";

  /** Attribute: the resource belongs to the part's owner. */
  public static final String MANAGED = "managed";

  /** Attribute: the address of the provider's operation in progress. */
  public static final String OPERATION = "operation";

  /** Attribute: why the provider's last operation failed. */
  public static final String FAILURE = "failure";

  /** Attribute: the differences that a successful write has left, so that no write can end them. */
  public static final String TOLERATED = "tolerated";

  public static final String VACANT = "vacant";
  public static final String VERSION = "version";
  public static final String HOST = "host";
  public static final String ISSUER = "issuer";
  public static final String STOPPED = "stopped";
  public static final String LOCAL_ACCOUNTS = "localAccounts";
  public static final String ENTRA = "entra";

  /** Attribute of a kubeconfig: a digest of the server's address and certificate authority. */
  public static final String AUTHORITY = "authority";

  /** A kubeconfig is renewed at least this often. */
  public static final Duration LONGEST_RENEWAL = Duration.ofHours(24);

  private AksParams() {}

  /**
   * An embedded resource.
   *
   * @param body the declared values, which the provider keeps as they are declared
   * @param usesExisting whether another owner's namesake is used, without any change
   * @param wasVacant whether the name of a resource without tags was free before the owner took it
   * @param tolerated the last attribute of that name
   * @param login the account's identity, so that another one ends the retries with the former
   * @param version of a cluster: the lowest Kubernetes version; null for any
   * @param creation of a cluster: further values for the first write only
   */
  public record Resource(
      String id,
      ObjectNode body,
      Policy policy,
      boolean usesExisting,
      boolean wasVacant,
      String tolerated,
      String login,
      @JsonInclude(JsonInclude.Include.NON_NULL) String version,
      @JsonInclude(JsonInclude.Include.NON_NULL) ObjectNode creation) {}

  /** Asks whether a resource without tags exists. */
  public record Vacancy(String id, ArmType type, boolean usesExisting) {}

  /** The credentials in a kubeconfig. */
  public enum Access {
    /** The administrator's, or without local accounts a token of the provider. */
    SERVICES,
    ADMIN,
    USER
  }

  /**
   * A Secret with kubeconfigs.
   *
   * @param cluster its identifier
   * @param basis the facts of the cluster whose change outdates the Secret
   */
  public record Kubeconfig(
      String cluster,
      String namespace,
      String secret,
      Map<String, Access> keys,
      String basis,
      long renewal) {}

  public static ArmType armType(EmbeddedKind kind) {
    return switch (kind) {
      case RESOURCE_GROUP -> ArmType.GROUP;
      case VIRTUAL_NETWORK -> ArmType.NETWORK;
      case SUBNET -> ArmType.SUBNET;
      case MANAGED_CLUSTER -> ArmType.MANAGED_CLUSTER;
      case AGENT_POOL -> ArmType.AGENT_POOL;
      case MAINTENANCE_CONFIGURATION -> ArmType.MAINTENANCE;
    };
  }

  /** An AzureCluster's group and network have other drivers, and so other kinds. */
  public static String partKind(ArmType type) {
    return type.part().replace("azure/", "azure/aks-");
  }

  public static boolean isTrue(PartState part, String attribute) {
    return part.attribute(attribute).equals("true");
  }

  /** Empty while the parameters are unknown, even if a deletion has added its own. */
  public static Optional<Resource> readResource(String parameters) {
    return read(parameters, Resource.class).filter(resource -> resource.id() != null);
  }

  /** Empty after an interrupted operation, which leaves the parameters unknown. */
  public static <T> Optional<T> read(String parameters, Class<T> type) {
    try {
      return parameters.isEmpty()
          ? Optional.empty()
          : Optional.of(Mapper.json().readValue(parameters, type));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "the stored parameters cannot be parsed as " + type.getSimpleName(), e);
    }
  }
}
