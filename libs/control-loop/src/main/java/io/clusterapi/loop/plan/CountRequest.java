package io.clusterapi.loop.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** A request to count the objects of a namespace that meet a test and are not being deleted. */
public interface CountRequest extends CollectionRequest<Boolean> {

  /** The observation that answers a request. */
  record Count(CountRequest request, int objects) {}

  String namespace();

  boolean counts(JsonNode object);

  /** Keeps the count observed for the planned object. Empty until the objects are counted. */
  default Optional<Integer> ask(
      ResourcePlan.Builder<? extends HasMetadata> plan, ClusterSnapshot snapshot) {
    String uid = plan.next().getMetadata().getUid();
    plan.effect(new Effect.Observe(uid, WATCH, this));
    return snapshot
        .observation(Count.class, uid)
        .filter(count -> equals(count.request()))
        .map(Count::objects);
  }

  default boolean isAnsweredBy(Object change) {
    return change instanceof Count count && equals(count.request());
  }

  @Override
  default Optional<String> scope() {
    return Optional.of(namespace());
  }

  @Override
  default Optional<Boolean> read(JsonNode object) {
    return !object.path("metadata").has("deletionTimestamp") && counts(object)
        ? Optional.of(true)
        : Optional.empty();
  }

  @Override
  default Object answer(List<Boolean> items) {
    return new Count(this, items.size());
  }

  @Override
  default Object noAnswer() {
    return new Count(null, 0);
  }
}
