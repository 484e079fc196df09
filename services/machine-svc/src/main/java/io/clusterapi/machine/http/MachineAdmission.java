package io.clusterapi.machine.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.NamespaceQuota;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kind;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.health.HealthExpressionRules;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Adds the quota of Machines, and the check of CEL expressions, to the model's rules. */
@ApplicationScoped
class MachineAdmission extends ModelRules {
  private final MachineQuota quota;
  private final Vertx vertx;

  MachineAdmission(
      ResourceStore store,
      Vertx vertx,
      @ConfigProperty(name = MachineQuota.SETTING) Optional<Integer> maxMachines) {
    this.quota = new MachineQuota(store, maxMachines);
    this.vertx = vertx;
  }

  @Override
  public boolean hasQuota() {
    return quota.isSet();
  }

  @Override
  public Optional<NamespaceQuota> quota(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    return quota.findFor(kind, object, existing);
  }

  /** Loading and compiling CEL would block the event loop. */
  @Override
  public Uni<ObjectNode> completed(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    Map<String, String> added = HealthExpressionRules.findAdded(object, existing);
    if (added.isEmpty() || !isAdmitted(kind, object, existing)) {
      return Uni.createFrom().item(object);
    }
    return Uni.createFrom()
        .completionStage(() ->
            vertx
                .executeBlocking(() -> HealthExpressionRules.problems(added), false)
                .toCompletionStage())
        .map(errors -> {
          if (!errors.isEmpty()) {
            String name = object.at("/metadata/name").asText();
            throw new AdmissionRefused(kind, name, AdmissionRefused.Reason.INVALID, errors);
          }
          return object;
        });
  }

  /** The schema bounds the number and the length of the expressions. */
  private boolean isAdmitted(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    try {
      return admit(kind, object, existing, FieldValidation.IGNORE) != null;
    } catch (AdmissionRefused _) {
      return false;
    }
  }
}
