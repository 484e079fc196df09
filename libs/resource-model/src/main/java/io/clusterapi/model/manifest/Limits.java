package io.clusterapi.model.manifest;

import java.util.Collection;

/**
 * Limits for the size of a manifest. YAML aliases can expand a few hundred bytes to gigabytes, so
 * limiting the input alone is no protection.
 *
 * @param maxBytes size of the whole input in bytes
 * @param maxDepth nesting of objects and lists
 * @param maxNodes values in the whole input after aliases are expanded
 * @param maxAliasNodes values that aliases add
 */
public record Limits(int maxBytes, int maxDepth, int maxNodes, int maxAliasNodes) {

  /** 2 MiB, 64 levels, 400 000 values, 20 000 of them from aliases. */
  public static final Limits DEFAULT = new Limits(2 * 1024 * 1024, 64, 400_000, 20_000);

  /**
   * One object in a request. A write holds several copies of it, which must fit into the smallest
   * heap.
   */
  public static final Limits OBJECT = new Limits(DEFAULT.maxBytes, 64, 64_000, 20_000);

  public Limits {
    if (maxBytes <= 0 || maxDepth <= 0 || maxNodes <= 0 || maxAliasNodes < 0) {
      throw new IllegalArgumentException("limits must be positive");
    }
  }

  /** The characters of all strings and keys, after aliases or a patch have repeated them. */
  public long maxCharacters() {
    return Math.max(2L * maxBytes, 4L << 20);
  }

  /** Describes too many values. The keys lead to the value that exceeded the limit. */
  public String describeValues(Collection<String> keys) {
    String field = Excerpt.of(String.join(".", keys), 200);
    return "the content has more than %d values%s: remove some, or split the content"
        .formatted(maxNodes, field.isEmpty() ? "" : ", the next one at " + field);
  }

  public String describeDepth() {
    return "the content is nested deeper than " + maxDepth + " levels";
  }
}
