package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the files on which the result of a test class depends. Every file counts, with three
 * exceptions: test sources that the class does not use, documents if it reads none, and the files
 * that only schedule tests.
 */
final class Inputs {
  private static final Pattern DOCUMENT =
      Pattern.compile("docs/.*|(?!e2e/last-release/|.*/src/).*\\.md");
  private static final Set<String> SCHEDULE = Set.of(Turns.FILE, Durations.FILE);
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(//|/?\\*).*");
  private static final Pattern NAME =
      Pattern.compile("io\\.clusterapi\\.((?:[a-z]\\w*\\.)*)([A-Z]\\w*|\\*)|\\b([A-Z]\\w*)");
  private static final Pattern READS_DOCUMENTS = Pattern.compile("\\.md\\b|[\"/ ]docs[\"/]");
  private static final Pattern READS_TESTS = Pattern.compile("src/test(/java|\")|\\.java\"");

  /** Quarkus applies these to all tests of their module. */
  private static final Pattern SCANNED = Pattern.compile("import jakarta\\.|@QuarkusTestResource");

  private record Source(Set<String> uses, boolean readsDocuments, boolean readsTests) {}

  private final Map<String, String> digests = new TreeMap<>();
  private final Map<String, Source> sources = new HashMap<>();
  private final Map<String, List<String>> filesByName = new HashMap<>();
  private final Set<String> scanned = new HashSet<>();
  private final Set<String> configured = new HashSet<>();
  private final Set<String> optional = new HashSet<>();
  private final String common;

  /** Reads all files at once, so that an edit during the run cannot count as tested. */
  Inputs(Path root, Collection<String> files) throws IOException {
    Map<String, String> code = new HashMap<>();
    StringBuilder configuration = new StringBuilder();
    for (String file : files) {
      Path path = root.resolve(file);
      if (!Files.isRegularFile(path)) {
        continue;
      }
      byte[] bytes = Files.readAllBytes(path);
      digests.put(file, digest(bytes) + Files.isExecutable(path));
      if (file.contains("/src/test/java/") && file.endsWith(".java")) {
        code.put(file, COMMENT.matcher(new String(bytes, StandardCharsets.UTF_8)).replaceAll(""));
        for (String name : List.of(TestClass.nameOf(file), packageOf(file) + "*")) {
          filesByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
        }
      } else if (file.endsWith("pom.xml") || file.contains("/src/test/resources/")) {
        configuration.append(new String(bytes, StandardCharsets.UTF_8)).append('\n');
      }
    }
    code.forEach(this::addSource);
    configured.addAll(findUses("", configuration.toString()));
    digests.keySet().stream()
        .filter(file -> code.containsKey(file) || isDocument(file) || SCHEDULE.contains(file))
        .forEach(optional::add);
    common = digestFiles(digests.keySet().stream().filter(one -> !optional.contains(one)).toList());
  }

  private void addSource(String file, String text) {
    sources.put(
        file,
        new Source(
            findUses(packageOf(file), text),
            READS_DOCUMENTS.matcher(text).find(),
            READS_TESTS.matcher(text).find()));
    if (SCANNED.matcher(text).find()) {
      scanned.add(file);
    }
  }

  private Set<String> findUses(String ownPackage, String text) {
    Set<String> files = new HashSet<>();
    NAME.matcher(text)
        .results()
        .map(name ->
            name.group(3) == null ? name.group(1) + name.group(2) : ownPackage + name.group(3))
        .forEach(name -> files.addAll(filesByName.getOrDefault(name, List.of())));
    return files;
  }

  /** A digest that changes when a file changes that can affect one of these classes. */
  String digestFor(List<TestClass> classes) {
    Set<String> used = findSources(classes);
    // The architecture rules and the checks of the manual are in e2e, and read the whole tree.
    boolean readsAll =
        classes.stream().anyMatch(test -> test.tags().isEmpty() && test.module().startsWith("e2e"))
            || used.stream().anyMatch(file -> sources.get(file).readsTests());
    boolean readsDocuments = used.stream().anyMatch(file -> sources.get(file).readsDocuments());
    return common
        + digestFiles(
            optional.stream()
                .filter(
                    file -> readsAll || used.contains(file) || (readsDocuments && isDocument(file)))
                .sorted()
                .toList());
  }

  private Set<String> findSources(List<TestClass> classes) {
    Deque<String> open = new ArrayDeque<>(configured);
    for (TestClass test : classes) {
      open.addAll(test.sources());
      scanned.stream().filter(file -> file.startsWith(test.module() + "/src/")).forEach(open::add);
    }
    Set<String> used = new HashSet<>();
    while (!open.isEmpty()) {
      String file = open.pop();
      if (sources.containsKey(file) && used.add(file)) {
        open.addAll(sources.get(file).uses());
      }
    }
    return used;
  }

  private static boolean isDocument(String file) {
    return DOCUMENT.matcher(file).matches();
  }

  /** The package below {@code io.clusterapi}, with a final dot. */
  private static String packageOf(String file) {
    return TestClass.nameOf(file).replaceAll("[^.]*$", "");
  }

  private String digestFiles(List<String> files) {
    return digest(files.stream().map(file -> file + digests.get(file)).toList().toString());
  }

  static String digest(String text) {
    return digest(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String digest(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
