package io.clusterapi.model.conversion;

import java.util.List;

/** Implemented by the descriptor of a provider that serves an older version of its kinds. */
public interface ProviderConversions {
  /** One pair for each kind with two versions. */
  List<VersionPair> versionPairs();

  /** The kinds whose conditions readers of v1beta1 also get in the older form. */
  default List<String> kindsWithOlderConditions() {
    return List.of();
  }

  /** The version with which v1beta1 objects refer to the provider's kinds. */
  default String referencedVersion() {
    return "v1beta1";
  }
}
