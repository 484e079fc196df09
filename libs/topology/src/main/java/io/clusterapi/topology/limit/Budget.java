package io.clusterapi.topology.limit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The work and memory that one plan or one admission may use. All its templates and rules share the
 * budget, so many cheap expressions cannot add up to a costly class.
 *
 * <p>The budget counts and reads no clock, so an input gets the same answer on every machine. A
 * unit of work is about the time to copy one character. A size counts each character as one byte
 * and each value as {@link #NODE} bytes.
 *
 * <p>A limit on steps would not do, since one step can double a large text. Nor would a deadline,
 * which bounds no memory, or a process for each evaluation, which costs a JVM. A function whose
 * cost grows faster than its input must charge the rest itself, before it runs. The weights are
 * estimates, checked against the inputs of {@code BudgetTest}.
 */
public final class Budget {
  /** The size of a value without its characters. */
  public static final int NODE = 32;

  /** The work of one step of a template or rule. */
  public static final int STEP = 100;

  private static final long MAX_WORK = 100_000_000;
  private static final int MAX_VALUE_MIB = 2;
  private static final int MAX_LARGE_VALUE_MIB = 16;
  private static final int LARGE_VALUE_DISCOUNT = 10;
  private static final int MAX_MEMORY_MIB = 32;
  private static final int MAX_DEPTH = 100;
  private static final long MIB = 1024 * 1024;

  private long work;
  private long memory;
  private final long maxWork;
  private final String holder;

  /** Also pays for the work of this budget; null if there is none. */
  private final Budget whole;

  private final boolean largeValues;

  public Budget() {
    this(MAX_WORK, "one Cluster or class");
  }

  /**
   * @param maxWork whole millions
   * @param holder what shares the budget, for the message
   */
  public Budget(long maxWork, String holder) {
    this(maxWork, holder, null, false);
  }

  private Budget(long maxWork, String holder, Budget whole, boolean largeValues) {
    this.largeValues = largeValues;
    this.maxWork = maxWork;
    this.holder = holder;
    this.whole = whole;
  }

  /** A smaller budget whose work counts against this one too. */
  public Budget part(long maxPart, String partHolder) {
    return new Budget(maxPart, partHolder, this, false);
  }

  /**
   * A view of this budget for work on whole API objects. It allows larger values, and passes on a
   * tenth of its work.
   */
  public Budget forLargeValues() {
    return new Budget(2L * LARGE_VALUE_DISCOUNT * maxWork, holder, this, true);
  }

  /** Counts work. After the limit is exceeded, every further call fails too. */
  public void spend(long units) {
    long counted = Math.min(Math.max(0, units), maxWork + 1);
    work += counted;
    if (whole != null) {
      whole.spend(largeValues ? counted / LARGE_VALUE_DISCOUNT : counted);
    }
    if (isSpent()) {
      throw new LimitExceeded(
          "exceeds the evaluation cost limit of %d million units of work for %s; use fewer or shorter loops"
              .formatted(maxWork / 1_000_000, holder));
    }
  }

  public boolean isSpent() {
    return work > maxWork;
  }

  /** Counts a new value. */
  public void allocate(long bytes) {
    requireOwnSize(bytes);
    memory += Math.max(0, bytes);
    if (memory > MAX_MEMORY_MIB * MIB) {
      throw new LimitExceeded(
          "exceeds the limit of %d MiB of memory; create fewer or smaller values"
              .formatted(MAX_MEMORY_MIB));
    }
    spend(bytes);
  }

  /** Frees the memory of the last template or rule, whose values are no longer in use. */
  public void releaseMemory() {
    memory = 0;
  }

  /** Fails if a value of this size would be too large. Call it before the value is made. */
  public static void requireSize(long bytes) {
    requireSize(bytes, MAX_VALUE_MIB);
  }

  private void requireOwnSize(long bytes) {
    requireSize(bytes, largeValues ? MAX_LARGE_VALUE_MIB : MAX_VALUE_MIB);
  }

  private static void requireSize(long bytes, int maxMib) {
    if (bytes > maxMib * MIB) {
      throw new LimitExceeded(
          "a string, list or map is too long: the limit is %d MiB".formatted(maxMib));
    }
  }

  /** The size of a value with all its contents. Counts the work of one pass over the value. */
  public long measure(Object value) {
    long size = addSize(0, value, 0);
    spend(size);
    return size;
  }

  private long addSize(long before, Object value, int depth) {
    long size = before + NODE + (value instanceof String text ? text.length() : 0);
    if (depth > MAX_DEPTH) {
      throw new LimitExceeded(
          "a list or map contains itself or exceeds the limit of %d levels".formatted(MAX_DEPTH));
    }
    requireOwnSize(size);
    if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        size = addSize(addSize(size, entry.getKey(), depth + 1), entry.getValue(), depth + 1);
      }
    } else if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        size = addSize(size, element, depth + 1);
      }
    } else if (value instanceof Optional<?> optional && optional.isPresent()) {
      size = addSize(size, optional.get(), depth + 1);
    }
    return size;
  }

  /** The size of a text, or of a list without its elements: the cost of a shallow copy. */
  public static long shallowSize(Object value) {
    if (value instanceof String text) {
      return text.length();
    }
    return value instanceof Collection<?> elements ? 4L * elements.size() : 0;
  }

  /** Counts the work to copy a tree. A copy shares the characters of its texts. */
  public void spendOnCopy(JsonNode tree) {
    spend(8 * countNodes(tree));
  }

  /** Counts the work to check, store and send a tree that becomes part of a plan. */
  public void spendOnResult(JsonNode tree) {
    spend(STEP + (tree.isTextual() ? 4L * tree.asText().length() : 0));
    tree.forEach(this::spendOnResult);
  }

  public static long countNodes(JsonNode tree) {
    long count = 1;
    for (JsonNode child : tree) {
      count += countNodes(child);
    }
    return count;
  }

  /** How often a text contains a part. This gives the size of a replacement or split in advance. */
  public static long countOccurrences(String text, String part) {
    if (part.isEmpty()) {
      return text.length() + 1L;
    }
    long count = 0;
    for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length())) {
      count++;
    }
    return count;
  }
}
