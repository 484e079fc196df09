package io.clusterapi.e2e.documents;

import java.util.regex.Pattern;

/** The text of a Markdown page without its code blocks. */
final class Prose {
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern ITEM = Pattern.compile("^(\\d+\\.|[-*]) +");
  private static final int CODE_INDENT = 4;

  private Prose() {}

  /** Counts as {@code wc -w} does. */
  static long words(String page) {
    return WORD.matcher(of(page)).results().count();
  }

  /** Leaves out fenced blocks and indented ones, also those within an item of a list. */
  static String of(String page) {
    StringBuilder prose = new StringBuilder();
    boolean fenced = false;
    boolean inParagraph = false;
    int margin = 0;
    for (String line : page.lines().toList()) {
      String text = line.stripLeading();
      int indent = line.length() - text.length();
      if (text.startsWith("```")) {
        fenced = !fenced;
        inParagraph = false;
      } else if (!fenced && text.isEmpty()) {
        inParagraph = false;
        prose.append('\n');
      } else if (!fenced && (inParagraph || indent < margin + CODE_INDENT)) {
        var item = ITEM.matcher(text);
        if (item.find()) {
          margin = indent + item.end();
        } else if (!inParagraph) {
          margin = Math.min(margin, indent);
        }
        inParagraph = !text.startsWith("#");
        prose.append(line).append('\n');
      }
    }
    return prose.toString();
  }
}
