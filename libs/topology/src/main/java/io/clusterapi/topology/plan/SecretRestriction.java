package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.UsedSecrets;
import java.util.List;
import java.util.Optional;

/**
 * Gives a topology no more rights than its writers have. The gateway marks each input that a user
 * changes who may not read Secrets. With such an input, a plan may not create an object that names
 * a Secret, or change its spec except for the replicas: that user could not do so directly.
 *
 * @param input the kind, namespace and name of the marked Cluster, class or template
 */
public record SecretRestriction(String input, String writer) {

  /** The restriction by the first input that has the mark. */
  public static Optional<SecretRestriction> find(List<? extends JsonNode> inputs) {
    return inputs.stream()
        .filter(input -> readMark(input).isTextual())
        .findFirst()
        .map(input ->
            new SecretRestriction(
                "%s %s/%s"
                    .formatted(
                        input.path("kind").asText(),
                        input.at("/metadata/namespace").asText(),
                        input.at("/metadata/name").asText()),
                readMark(input).asText()));
  }

  private static JsonNode readMark(JsonNode input) {
    return input.at("/metadata/annotations").path(UsedSecrets.RESTRICTED_BY);
  }

  /** The objects of a plan that name a Secret. */
  public List<ObjectNode> selectGuarded(TopologyPlan plan) {
    return plan.apply().stream().filter(object -> !findSecrets(object).isEmpty()).toList();
  }

  /**
   * @param planned a guarded object as its owner would store it
   * @param stored the stored objects of the topology
   * @throws TopologyFailure if the object is new or its spec changes
   */
  public void requireUnchanged(ObjectNode planned, List<ObjectNode> stored) {
    boolean unchanged =
        stored.stream()
            .filter(old -> old.path("kind").equals(planned.path("kind")))
            .filter(old -> Metadata.name(old).equals(Metadata.name(planned)))
            .anyMatch(old -> specWithoutReplicas(old).equals(specWithoutReplicas(planned)));
    if (!unchanged) {
      UsedObject secret = findSecrets(planned).getFirst();
      throw new TopologyFailure(
          ("%s %s references %s %s/%s, but %s was changed by \"%s\", who lacks permission to read"
                  + " Secrets in that namespace; a user with that permission can review the change"
                  + " and remove the annotation %s")
              .formatted(
                  planned.path("kind").asText(),
                  Metadata.name(planned),
                  secret.kind(),
                  secret.namespace(),
                  secret.name(),
                  input,
                  writer,
                  UsedSecrets.RESTRICTED_BY));
    }
  }

  private static List<UsedObject> findSecrets(ObjectNode object) {
    // Nobody knows which fields of a foreign kind name Secrets, also when a user writes it
    // directly.
    return ForeignKinds.isForeign(object)
        ? List.of()
        : UsedSecrets.find(CurrentTopology.kind(object.path("kind").asText()), object, "");
  }

  private static JsonNode specWithoutReplicas(ObjectNode object) {
    return object.deepCopy().withObject("/spec").without("replicas");
  }
}
