package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;

/**
 * A tree of JSON that is kept as compressed text while nobody reads it. A tree takes about five
 * times the memory of its text: the trees of a cluster at rest took 85 of its 130 KB in
 * provider-aws.
 *
 * <p>Several threads may use it. The tree must not be modified.
 */
public final class PackedTree {
  private volatile JsonNode tree;
  private volatile byte[] text;
  private volatile WeakReference<JsonNode> read;

  private PackedTree(JsonNode tree) {
    this.tree = tree;
  }

  public static PackedTree of(JsonNode tree) {
    return new PackedTree(tree);
  }

  /** The tree. Reads it from its text if it is packed and no other reader has it. */
  public JsonNode tree() {
    JsonNode unpacked = tree;
    if (unpacked == null) {
      unpacked = read.get();
    }
    if (unpacked == null) {
      try {
        unpacked = Mapper.json().readTree(Compression.expand(text));
      } catch (IOException e) {
        throw new UncheckedIOException("an object's stored JSON cannot be read", e);
      }
      read = new WeakReference<>(unpacked);
    }
    return unpacked;
  }

  /** Keeps the text instead of the tree. A reader that comes soon after still finds the tree. */
  public void pack() {
    JsonNode unpacked = tree;
    if (unpacked != null) {
      text = Compression.compress(Mapper.toBytes(unpacked));
      read = new WeakReference<>(unpacked);
      tree = null;
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PackedTree packed && packed.tree().equals(tree());
  }

  @Override
  public int hashCode() {
    return tree().hashCode();
  }

  /** Does not show the content, which may be a Secret. */
  @Override
  public String toString() {
    return tree == null ? "packed tree" : "tree";
  }
}
