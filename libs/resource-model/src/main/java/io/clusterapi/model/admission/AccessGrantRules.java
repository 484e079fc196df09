package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.operations.PublicKeys;
import java.util.Optional;

/** A grant has a usable public key, and stays as it was created. */
final class AccessGrantRules implements Rules {
  private static final String KEY = "spec.publicKey";

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    OperationFields.checkNames(object, problems, "spec.clusterName");
    OperationFields.checkSpecUnchanged(object, existing, "create another AccessGrant", problems);
    // The refusal does not quote the value, which may be a private key.
    if (Trees.at(object, KEY).isTextual() && PublicKeys.parse(Trees.text(object, KEY)).isEmpty()) {
      problems.forbidden(
          KEY, "must be one PEM block PUBLIC KEY, of RSA with 2048 bits or more, P-256 or P-384");
    }
  }
}
