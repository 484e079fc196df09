package io.clusterapi.http.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Excerpt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A set of field paths, in the form of {@code FieldsV1}: a tree whose steps are {@code f:NAME},
 * {@code k:{"key":"value"}} for items of keyed lists and {@code v:VALUE} for members of sets.
 */
public final class FieldSet {
  private static final Pattern STEP = Pattern.compile("f:|k:\\{|v:");

  private static final Map<String, FieldSet> LEAF = Collections.emptyMap();
  private static final int LONGEST_STEP = 400;

  private boolean member;

  /** Most positions are leaves, which share one empty map. */
  private Map<String, FieldSet> children = LEAF;

  /** Reads {@code fieldsV1}; steps of a form that is not known lead nowhere and are left out. */
  public static FieldSet fromJson(JsonNode fields) {
    FieldSet set = new FieldSet();
    fields
        .properties()
        .forEach(entry -> {
          if (entry.getKey().equals(".")) {
            set.member = true;
          } else if (STEP.matcher(entry.getKey()).lookingAt()) {
            FieldSet child = fromJson(entry.getValue());
            if (child.children.isEmpty()) {
              child.member = true;
            }
            set.branches().put(entry.getKey(), child);
          }
        });
    return set;
  }

  /** Writes {@code fieldsV1}. */
  public ObjectNode toJson() {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    if (member && !children.isEmpty()) {
      node.putObject(".");
    }
    children.forEach((step, child) -> node.set(step, child.toJson()));
    return node;
  }

  public boolean isEmpty() {
    return !member && children.isEmpty();
  }

  boolean member() {
    return member;
  }

  Map<String, FieldSet> children() {
    return children;
  }

  /** Makes this position itself a member. */
  void mark() {
    member = true;
  }

  /** The subtree at a step, made when missing. */
  FieldSet at(String step) {
    return branches().computeIfAbsent(step, _ -> new FieldSet());
  }

  private Map<String, FieldSet> branches() {
    if (children.isEmpty()) {
      children = new TreeMap<>();
    }
    return children;
  }

  /** Drops branches that hold no member. */
  FieldSet trimmed() {
    children.values().removeIf(child -> child.trimmed().isEmpty());
    return this;
  }

  void removeIfEmpty(String step) {
    if (children.get(step).isEmpty()) {
      remove(step);
    }
  }

  void remove(String step) {
    children.remove(step);
    if (children.isEmpty()) {
      children = LEAF;
    }
  }

  public FieldSet copy() {
    FieldSet copy = new FieldSet();
    copy.member = member;
    children.forEach((step, child) -> copy.branches().put(step, child.copy()));
    return copy;
  }

  public FieldSet union(FieldSet other) {
    FieldSet result = copy();
    result.addAll(other);
    return result;
  }

  void addAll(FieldSet other) {
    member |= other.member;
    other.children.forEach((step, child) -> at(step).addAll(child));
  }

  /** Members of this set that are not members of the other. */
  public FieldSet minus(FieldSet other) {
    FieldSet result = new FieldSet();
    result.member = member && !other.member;
    children.forEach((step, child) -> {
      FieldSet theirs = other.children.get(step);
      FieldSet rest = theirs == null ? child.copy() : child.minus(theirs);
      if (!rest.isEmpty()) {
        result.branches().put(step, rest);
      }
    });
    return result;
  }

  /** Members of both. */
  public FieldSet intersect(FieldSet other) {
    FieldSet result = new FieldSet();
    result.member = member && other.member;
    children.forEach((step, child) -> {
      FieldSet theirs = other.children.get(step);
      FieldSet both = theirs == null ? new FieldSet() : child.intersect(theirs);
      if (!both.isEmpty()) {
        result.branches().put(step, both);
      }
    });
    return result;
  }

  /** The members as people write them: {@code .spec.replicas}, {@code .items[name="a"].value}. */
  public List<String> paths() {
    return firstPaths(Integer.MAX_VALUE);
  }

  List<String> firstPaths(int most) {
    List<String> paths = new ArrayList<>();
    collect("", paths, most);
    return paths;
  }

  /** The number of members. */
  int count() {
    return (member ? 1 : 0) + children.values().stream().mapToInt(FieldSet::count).sum();
  }

  private void collect(String prefix, List<String> into, int most) {
    if (into.size() >= most) {
      return;
    }
    if (member) {
      into.add(prefix);
    }
    children.forEach((step, child) ->
        child.collect(prefix + readable(Excerpt.of(step, LONGEST_STEP)), into, most));
  }

  private static String readable(String step) {
    return switch (step.charAt(0)) {
      case 'f' -> "." + step.substring(2);
      case 'k' ->
          "[" + step.substring(3, step.length() - 1).replaceAll("\"([^\"]+)\":", "$1=") + "]";
      default -> "[=" + step.substring(2) + "]";
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FieldSet set && member == set.member && children.equals(set.children);
  }

  @Override
  public int hashCode() {
    return children.hashCode() + (member ? 1 : 0);
  }

  @Override
  public String toString() {
    return paths().toString();
  }
}
