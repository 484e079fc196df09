package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.operations.PublicKeys;
import io.clusterapi.model.order.Orders;
import java.util.List;
import java.util.Optional;

/** A grant has a usable public key, and stays as it was created. */
public final class AccessGrantRules implements Rules {
  private static final String KEY = "spec.publicKey";

  /**
   * The right to create a grant is the lowest of all. So a grant keeps no metadata that could make
   * it last, or stop a move.
   */
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (object.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove(List.of("finalizers", "ownerReferences"));
      keepOnly(Groups.CLUSTER_NAME_LABEL, "labels", metadata);
      keepOnly(Orders.HELD, "annotations", metadata);
    }
  }

  private static void keepOnly(String key, String field, ObjectNode metadata) {
    if (metadata.path(field) instanceof ObjectNode entries && entries.retain(key).isEmpty()) {
      metadata.remove(field);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    OperationFields.checkNames(object, problems, "spec.clusterName");
    OperationFields.checkSpecUnchanged(object, existing, "create another AccessGrant", problems);
    // The refusal does not quote the value, which may be a private key.
    if (Trees.at(object, KEY).isTextual() && PublicKeys.parse(Trees.text(object, KEY)).isEmpty()) {
      problems.forbidden(
          KEY,
          "must be one PEM block of type PUBLIC KEY, with an RSA key of at least 2048 bits, or"
              + " a P-256 or P-384 key");
    }
  }
}
