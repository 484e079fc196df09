package io.clusterapi.local.distribution;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a page's links to files that only a checkout has into plain words. */
final class PageLinks {
  private static final Pattern LINK =
      Pattern.compile("!?\\[([^\\[\\]]*)\\]\\(([^)#:\\s]+)(#[^)\\s]*)?\\)");

  private PageLinks() {}

  /**
   * @param page relative to the project
   * @param shipped the files and folders of the package
   */
  static String keepWithin(Path page, String text, List<String> shipped) {
    return LINK.matcher(text)
        .replaceAll(link -> {
          Path target = page.resolveSibling(link.group(2)).normalize();
          boolean there =
              shipped.stream()
                  .map(Path::of)
                  .anyMatch(path -> target.startsWith(path) || path.startsWith(target));
          return Matcher.quoteReplacement(
              there ? link.group() : "%s (`%s` in the sources)".formatted(link.group(1), target));
        });
  }
}
