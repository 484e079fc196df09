package io.clusterapi.clusterctl.tree;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Conditions sum up others as lists, so one sentence comes back in many items. This keeps it once,
 * at the deepest object that says it.
 */
final class Echoes {
  private Echoes() {}

  static TreeNode remove(TreeNode root) {
    return remove(root, new HashSet<>());
  }

  /**
   * @param said receives the sentences of the node and of all nodes below it
   */
  private static TreeNode remove(TreeNode node, Set<String> said) {
    List<TreeNode> children = new ArrayList<>();
    for (TreeNode child : node.children()) {
      // Siblings are different objects, and each keeps its message.
      Set<String> below = new HashSet<>();
      children.add(remove(child, below));
      said.addAll(below);
    }
    return new TreeNode(
        node.kind(),
        node.namespace(),
        node.name(),
        node.label(),
        node.deleting(),
        node.counters(),
        node.condition(),
        node.message() == null ? "" : shorten(node.message(), said),
        node.conditions(),
        children);
  }

  private static String shorten(String message, Set<String> said) {
    List<String> kept = new ArrayList<>();
    for (String line : message.lines().toList()) {
      if (isHeading(line) || said.add(sentenceOf(line)) || !isItem(line)) {
        kept.add(line);
      }
    }
    for (int i = kept.size() - 1; i >= 0; i--) {
      boolean hasItems = i + 1 < kept.size() && depth(kept.get(i + 1)) > depth(kept.get(i));
      if (isHeading(kept.get(i)) && !hasItems) {
        kept.remove(i);
      }
    }
    return String.join("\n", kept);
  }

  private static boolean isItem(String line) {
    return line.stripLeading().startsWith("* ");
  }

  private static boolean isHeading(String line) {
    return isItem(line) && line.stripTrailing().endsWith(":");
  }

  /** An item begins with the condition or the object that it quotes. */
  private static String sentenceOf(String line) {
    return isItem(line) ? line.replaceFirst("^\\s*\\* ([^:]+: )?", "") : line.strip();
  }

  private static int depth(String line) {
    return line.length() - line.stripLeading().length();
  }
}
