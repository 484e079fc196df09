package io.clusterapi.model.manifest;

/** Shortens a user's text for a message, which may be repeated for each of many errors. */
public final class Excerpt {
  private Excerpt() {}

  /** The text, or its first characters and three dots. It never splits a surrogate pair. */
  public static String of(String text, int longest) {
    if (text.length() <= longest) {
      return text;
    }
    boolean splits = Character.isHighSurrogate(text.charAt(longest - 1));
    return text.substring(0, splits ? longest - 1 : longest) + "...";
  }
}
