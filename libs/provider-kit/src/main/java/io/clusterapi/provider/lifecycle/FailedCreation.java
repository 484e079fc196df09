package io.clusterapi.provider.lifecycle;

import io.clusterapi.model.NotCreated;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartGraph;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps the annotation of {@link NotCreated}. A failure sets it, so an ordinary creation writes
 * nothing more. The commit that begins to create a resource removes it.
 */
public final class FailedCreation {
  private FailedCreation() {}

  public static boolean isMarked(HasMetadata object) {
    return Marks.annotation(object, NotCreated.ANNOTATION).isPresent();
  }

  /**
   * @param blocked whether a failure outside its parts stops the object
   */
  static Optional<NotCreated> find(
      HasMetadata object, Parts parts, Predicate<PartState> isMain, boolean blocked) {
    Collection<PartState> all = parts.parts().values();
    if (InfraContract.isClusterProvisioned(object)
        || !(blocked || isMarked(object) || all.stream().anyMatch(PartState::rejected))) {
      return Optional.empty();
    }
    List<PartState> created = all.stream().filter(PartState::mayBeCreated).toList();
    return created.stream().anyMatch(isMain)
        ? Optional.empty()
        : Optional.of(created.isEmpty() ? NotCreated.All : NotCreated.Main);
  }

  static void mark(HasMetadata object, Optional<NotCreated> missing) {
    if (missing.isPresent()) {
      Marks.annotate(object, NotCreated.ANNOTATION, missing.get().name());
    } else if (isMarked(object)) {
      Map<String, String> others = new HashMap<>(object.getMetadata().getAnnotations());
      others.remove(NotCreated.ANNOTATION);
      object.getMetadata().setAnnotations(others);
    }
  }

  /** The desired parts, after the graph has dropped whatever a correction outdates. */
  static DesiredParts desired(
      HasMetadata object, PartGraph graph, Function<Parts, DesiredParts> desired) {
    DesiredParts first = desired.apply(graph.parts());
    return isMarked(object) && graph.takeCorrection(first) ? desired.apply(graph.parts()) : first;
  }
}
