package io.clusterapi.e2e.documents;

import io.clusterapi.model.pinned.PinnedFacts;
import java.util.stream.Collectors;

/** Renders docs/reference/pinned.md. */
final class PinnedPage {
  private static final String HEAD =
      """
      # Pinned versions and defaults

      Generated from [the table of pinned facts](../../libs/resource-model/src/main/resources/pinned/facts.txt), on which the [built-in flavors](../guide/flavors.md) and the examples rely.

      The facts come from stored copies of the sources, so newer releases may exist. None was verified against a cloud or an image registry. The date is that of the source, unless it is marked as "read".

      | Name | Value | Meaning | Source | Date |
      |---|---|---|---|---|
      """;

  private PinnedPage() {}

  static String render() {
    return PinnedFacts.all().stream()
        .map(fact ->
            "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                    fact.name(),
                    fact.value().replace(" ", ", "),
                    fact.meaning(),
                    fact.source(),
                    fact.date()))
        .collect(Collectors.joining("", HEAD, ""));
  }
}
