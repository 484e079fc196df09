package io.clusterapi.e2e.documents;

import static io.clusterapi.e2e.documents.Manual.ROOT;
import static io.clusterapi.e2e.documents.Manual.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The documents hold together: links lead somewhere, decisions are numbered, sources exist. */
class DocumentsTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern ADR_REFERENCE = Pattern.compile("ADR (\\d{4})");
  private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+[A-Z]\\w+)(?:\\.\\w+)?`");

  /** The stacks of other tests create and delete files in these folders. */
  private static final Set<String> CHANGING_FOLDERS = Set.of("target", ".local", ".git");

  static List<Path> documents() throws IOException {
    List<Path> all = new ArrayList<>();
    for (String one : new String[] {"README.md", "CONTRIBUTING.md", "SECURITY.md"}) {
      all.add(ROOT.resolve(one));
    }
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(all::add);
    }
    return all;
  }

  static List<Path> handWritten() throws IOException {
    return documents().stream().filter(page -> !Manual.isGenerated(page)).toList();
  }

  static List<String> releasedAddresses() {
    return text(ROOT.resolve("e2e/src/test/resources/documents/released-addresses.txt"))
        .lines()
        .filter(line -> !line.startsWith("#"))
        .toList();
  }

  static List<Path> decisions() throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve("docs/adr"))) {
      return files.filter(file -> !file.endsWith("README.md")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyLinkLeadsSomewhere(Path document) {
    Matcher link = LINK.matcher(text(document));
    while (link.find()) {
      String target = link.group(1);
      if (!target.startsWith("https://")) {
        assertExists(document, target, ROOT.relativize(document) + " links to " + target);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("releasedAddresses")
  void everyAddressThatAReleaseNamesStillWorks(String address) {
    assertExists(ROOT.resolve("docs/README.md"), address, "a release names docs/" + address);
  }

  private static void assertExists(Path document, String target, String description) {
    String[] parts = target.split("#", 2);
    Path file = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]).normalize();
    assertThat(file).as(description).exists();
    if (parts.length == 2) {
      assertThat(anchors(file)).as(description).contains(parts[1]);
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyDecisionReferredToIsThere(Path document) throws IOException {
    List<String> numbers =
        decisions().stream().map(file -> file.getFileName().toString().substring(0, 4)).toList();
    Matcher reference = ADR_REFERENCE.matcher(text(document));
    while (reference.find()) {
      assertThat(numbers).as(document.toString()).contains(reference.group(1));
    }
  }

  @Test
  void decisionsAreNumberedAndSayWhatWasRejected() throws IOException {
    for (Path decision : decisions()) {
      String name = decision.getFileName().toString();
      assertThat(name).matches("\\d{4}-[a-z0-9-]+\\.md");
      assertThat(text(decision)).as(name).startsWith("# " + name.substring(0, 4) + ": ");
      assertThat(text(decision)).as(name).containsAnyOf("Rejected", "Why not");
    }
  }

  @Test
  void theIndexListsEveryDecision() throws IOException {
    String index = text(ROOT.resolve("docs/adr/README.md"));
    for (Path decision : decisions()) {
      assertThat(index).contains("(%s)".formatted(decision.getFileName()));
    }
  }

  @ParameterizedTest
  @MethodSource("handWritten")
  void rowsOfTablesAreShort(Path document) {
    assertThat(text(document).lines())
        .as("%s: nobody reads a row of a table this long", ROOT.relativize(document))
        .noneMatch(line -> line.startsWith("|") && line.length() > 400);
  }

  /** A page that names a class or reason that was renamed misleads whoever looks for it. */
  @ParameterizedTest
  @MethodSource("documents")
  void everyClassNamedIsThere(Path document) throws IOException {
    Matcher named = CLASS.matcher(text(document));
    while (named.find()) {
      String name = named.group(1);
      assertThat(words().contains(name))
          .as("%s names %s, which no source has", ROOT.relativize(document), name)
          .isTrue();
    }
  }

  private static Set<String> words;

  /** Every word of every source. */
  private static synchronized Set<String> words() throws IOException {
    if (words == null) {
      Set<String> read = new HashSet<>();
      collectWords(ROOT, read);
      words = read;
    }
    return words;
  }

  private static void collectWords(Path path, Set<String> read) throws IOException {
    String name = path.getFileName().toString();
    if (path.toString().contains("/src/") && name.matches(".*\\.(java|avdl)")) {
      read.addAll(List.of(text(path).split("\\W+")));
    } else if (Files.isDirectory(path) && !CHANGING_FOLDERS.contains(name)) {
      try (Stream<Path> children = Files.list(path)) {
        for (Path child : children.toList()) {
          collectWords(child, read);
        }
      }
    }
  }

  private static List<String> anchors(Path file) {
    return HEADING.matcher(text(file)).results().map(each -> Manual.anchor(each.group(1))).toList();
  }
}
