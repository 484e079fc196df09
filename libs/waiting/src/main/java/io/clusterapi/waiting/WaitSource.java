package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects that the asking user may read. {@link Waits} asks only for those that it needs. */
public interface WaitSource {
  /** The user may not read a kind, or its service does not answer. */
  final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * @throws Unreadable if it cannot tell
   */
  Optional<ObjectNode> find(String group, String kind, String namespace, String name);

  /**
   * @param selector a label selector, or empty
   * @throws Unreadable if it cannot tell, also while the stream is read
   */
  Stream<ObjectNode> list(String group, String kind, String namespace, String selector);

  /** The objects of one cluster that somebody has read already, such as those of a past moment. */
  static WaitSource of(List<ObjectNode> objects) {
    return new WaitSource() {
      @Override
      public Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
        return list(group, kind, namespace, "")
            .filter(object -> Facts.name(object).equals(name))
            .findFirst();
      }

      @Override
      public Stream<ObjectNode> list(String group, String kind, String namespace, String selector) {
        return objects.stream().filter(object -> Facts.kind(object).equals(kind));
      }
    };
  }
}
