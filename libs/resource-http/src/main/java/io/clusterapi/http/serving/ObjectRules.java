package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.apply.TypeShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.admission.gate.Admitted;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.schema.FieldValidation;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;

/** What is done to an object between the wire and the store. */
public interface ObjectRules {

  /** The object in its storage version; the argument is left alone. */
  ObjectNode toStorage(Kind kind, ObjectNode object);

  /** A stored object as a served version shows it; the argument is left alone. */
  ObjectNode toVersion(Kind kind, ObjectNode stored, String version);

  /**
   * Completes and checks an object by what other objects of the service say, before it is admitted.
   *
   * @return the object, or a changed copy; fails with {@link
   *     io.clusterapi.model.admission.AdmissionRefused}
   */
  default Uni<ObjectNode> completed(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    return Uni.createFrom().item(object);
  }

  /** Delays the answer to a write until the client's next write can rely on it. Gives warnings. */
  default Uni<List<String>> awaitEffect(StoredResource written) {
    return Uni.createFrom().item(List.of());
  }

  /** The quota that a write of this admitted object must fit into, if any. */
  default Optional<NamespaceQuota> quota(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    return Optional.empty();
  }

  /** Whether {@link #quota} may answer one. */
  default boolean hasQuota() {
    return false;
  }

  /**
   * Defaults and validates.
   *
   * @param existing what is stored, when this is a change
   * @throws io.clusterapi.model.admission.AdmissionRefused naming each wrong field
   */
  Admitted admit(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing, FieldValidation validation);

  /** The kinds and fields that wait for a feature level. */
  default Features features() {
    return Features.BUILT_IN;
  }

  /** How the fields of a kind are merged. */
  TypeShape shape(Kind kind);
}
