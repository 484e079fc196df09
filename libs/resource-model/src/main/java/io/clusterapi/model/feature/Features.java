package io.clusterapi.model.feature;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.ProviderCatalog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The features above the first level (ADR 0050). A service stores a level, and writes nothing that
 * needs a higher one. All that is not listed belongs to the first level.
 */
public record Features(List<Feature> all) {

  /** The lowest level of a store: the migrations raise that of an earlier release to it. */
  public static final int FIRST_LEVEL = 5;

  /** Where the management API tells and sets the stored level. */
  public static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/featurelevels";

  private static final List<Feature> OF_CORE = List.of();

  /** The features of this build, with the providers'. Those of a released level never change. */
  public static final Features BUILT_IN =
      new Features(
          Stream.concat(
                  OF_CORE.stream(),
                  ProviderCatalog.implementing(ProviderFeatures.class).stream()
                      .flatMap(provider -> provider.features().stream()))
              .toList());

  public Features {
    all = List.copyOf(all);
  }

  /** The highest level that this build knows. */
  public int newestLevel() {
    return all.stream().mapToInt(Feature::level).max().orElse(FIRST_LEVEL);
  }

  /**
   * The feature of the highest level that a write begins to use. A write may always keep or remove
   * the values that are stored.
   *
   * @param stored empty for a new object
   */
  public Optional<Feature> findAdded(
      String kind, JsonNode object, Optional<? extends JsonNode> stored) {
    return ofObjects()
        .filter(feature -> feature.name().equals(kind) && feature.isAddedBy(object, stored))
        .reduce((first, second) -> second.level() > first.level() ? second : first);
  }

  /** The feature of a command, by the simple name of its record. */
  public Optional<Feature> findCommand(String record) {
    return all.stream()
        .filter(feature -> feature.type() == Feature.Type.COMMAND && feature.name().equals(record))
        .findFirst();
  }

  /** The features that are switched off at a level. */
  public Features above(int level) {
    return all.isEmpty()
        ? this
        : new Features(all.stream().filter(feature -> feature.level() > level).toList());
  }

  /** The kinds whose objects may use one of these features. */
  public Set<String> kinds() {
    return ofObjects().map(Feature::name).collect(Collectors.toSet());
  }

  private Stream<Feature> ofObjects() {
    return all.stream()
        .filter(
            feature -> feature.type() == Feature.Type.KIND || feature.type() == Feature.Type.FIELD);
  }
}
