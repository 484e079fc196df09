package io.clusterapi.simulator.aws.eks;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.account.Iam;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** EKS Pod Identity associations. They are only stored: no Pod gets credentials. */
public final class EksPodIdentities {
  private static final ResourceType TYPE = ResourceType.EKS_POD_IDENTITY;
  private static final String ROLE = "roleArn";
  private static final String TARGET = "targetRoleArn";
  private static final List<String> SUMMARY =
      List.of("clusterName", "namespace", "serviceAccount", "associationArn", "associationId");

  public void addTo(Actions actions) {
    actions
        .write("CreatePodIdentityAssociation", this::create)
        .read("DescribePodIdentityAssociation", call -> answer(require(call)))
        .read(
            "ListPodIdentityAssociations",
            call ->
                object(
                    "associations",
                    select(call).map(one -> one.shown().deepCopy().retain(SUMMARY)).toList()))
        .write("UpdatePodIdentityAssociation", this::update)
        .write("DeletePodIdentityAssociation", this::delete);
  }

  private static ObjectNode answer(Resource association) {
    return object("association", association.shown());
  }

  private static Resource require(Call call) {
    return call.require(
        TYPE, EksClusters.require(call).id() + "/" + call.json().path("associationId").asText());
  }

  /** The associations with the namespace and the ServiceAccount that the call names, if any. */
  private static Stream<Resource> select(Call call) {
    JsonNode request = call.json();
    return EksClusters.children(call, TYPE, EksClusters.require(call).id()).stream()
        .filter(one ->
            Stream.of("namespace", "serviceAccount")
                .filter(request::has)
                .allMatch(field -> request.get(field).asText().equals(one.text(field))));
  }

  private ObjectNode create(Call call) {
    String cluster = EksClusters.requireRunning(call).id();
    for (String field : List.of("namespace", "serviceAccount", ROLE)) {
      if (call.json().path(field).asText().isEmpty()) {
        throw EksProtocol.invalid("The parameter " + field + " is required");
      }
    }
    Optional<Resource> existing = select(call).findFirst();
    if (existing.isPresent()) {
      return answer(EksClusters.findRepeated(call, TYPE, existing.get().id()).orElseThrow());
    }
    String association = "a-" + Ids.hex(17);
    String id = cluster + "/" + association;
    ObjectNode shown = call.json().deepCopy().retain("clusterName", "namespace", "serviceAccount");
    shown
        .put("associationId", association)
        .put("associationArn", EksClusters.arn(call, "podidentityassociation/" + id));
    setRoles(call, shown);
    return answer(EksClusters.createTagged(call, TYPE, id, shown));
  }

  private ObjectNode update(Call call) {
    return answer(call.transaction().put(require(call).with(shown -> setRoles(call, shown))));
  }

  /** An omitted role stays, and an empty target role is removed. */
  private static void setRoles(Call call, ObjectNode association) {
    association.setAll(call.json().deepCopy().retain(ROLE, TARGET));
    if (association.path(TARGET).asText().isEmpty()) {
      association.remove(TARGET);
    }
    String role = association.path(ROLE).asText();
    if (!Iam.isRole(call, role)) {
      throw EksProtocol.invalid("Role provided in the request does not exist.");
    }
    if (!Iam.trustsPods(call, role)) {
      throw EksProtocol.invalid("Trust policy of the role provided is invalid.");
    }
  }

  private ObjectNode delete(Call call) {
    Resource association = require(call);
    Records.delete(call, TYPE, association);
    return answer(association);
  }
}
