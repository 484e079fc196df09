package io.clusterapi.cluster.planning.addon;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Follows the releases of one chart across its clusters. */
record ChartReleases(String namespace, String chart)
    implements CollectionRequest<ChartReleases.Release> {
  record Release(String cluster, long generation, String reason, String message) {}

  /**
   * @param releases null while they are not followed
   */
  record Answer(String chart, List<Release> releases) {}

  @Override
  public Kind kind() {
    return Kinds.of(HelmReleaseProxy.class);
  }

  @Override
  public Optional<String> scope() {
    return Optional.of(namespace);
  }

  @Override
  public boolean mayConcern(String text) {
    return text.contains('"' + chart + '"');
  }

  @Override
  public Optional<Release> read(JsonNode object) {
    if (!object.at("/metadata/labels").path(HelmReleaseProxy.CHART_LABEL).asText().equals(chart)) {
      return Optional.empty();
    }
    List<Condition> conditions = Conditions.read(object);
    return Optional.of(
        new Release(
            object.at("/spec/clusterRef/name").asText(),
            object.at("/status/chartGeneration").asLong(),
            Conditions.reason(conditions, "Ready"),
            Conditions.message(conditions, "Ready")));
  }

  @Override
  public Object answer(List<Release> items) {
    return new Answer(
        chart, items.stream().sorted(Comparator.comparing(Release::cluster)).toList());
  }

  @Override
  public Object noAnswer() {
    return new Answer(chart, null);
  }
}
