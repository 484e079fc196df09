package io.clusterapi.benchmarks.copies;

import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A text and the places of some words in it. The search runs once, not once for each copy. */
final class Stencil {
  private final String text;
  private final SortedMap<Integer, String> places = new TreeMap<>();

  Stencil(String text, Collection<String> words) {
    this.text = text;
    for (String word : words) {
      for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + word.length())) {
        places.put(at, word);
      }
    }
  }

  /**
   * The text with each word replaced.
   *
   * @throws IllegalArgumentException if a replacement has another length, which would break Avro
   */
  String fill(Map<String, String> replacements) {
    if (places.isEmpty()) {
      return text;
    }
    char[] filled = text.toCharArray();
    places.forEach((at, word) -> {
      String replacement = replacements.get(word);
      if (replacement.length() != word.length()) {
        throw new IllegalArgumentException("%s is not as long as %s.".formatted(replacement, word));
      }
      replacement.getChars(0, word.length(), filled, at);
    });
    return new String(filled);
  }
}
