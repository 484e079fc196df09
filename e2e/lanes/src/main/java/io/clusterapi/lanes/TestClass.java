package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A class with tests, as its source describes it.
 *
 * @param name its name below {@code io.clusterapi}, such as {@code e2e.fault.KillTest}
 * @param tags the tags of the class, its superclasses and their methods
 * @param sources the files of the class and its superclasses, relative to the checkout
 */
record TestClass(String module, String name, Set<String> tags, List<String> sources) {
  static final String PACKAGE = "io.clusterapi.";
  private static final String TEST =
      "(?m)^ +@(Test(Factory|Template)?|(Parameterized|Repeated)Test|Property|Example)\\b";

  /** Finds the test classes of all modules. It relies on the formatter's indentation. */
  static List<TestClass> findAll(Path root) throws IOException {
    Map<Path, String> modules = new TreeMap<>();
    for (String module : find("<module>([^<]+)", Files.readString(root.resolve("pom.xml")))) {
      Path folder = root.resolve(module + "/src/test/java");
      try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
        files.filter(Files::isRegularFile).forEach(file -> modules.put(file, module));
      }
    }
    Map<String, Path> byName = new TreeMap<>();
    modules.keySet().forEach(file -> byName.put(nameOf(file.toString()), file));
    List<TestClass> classes = new ArrayList<>();
    for (Path file : modules.keySet()) {
      Map<Path, String> hierarchy = readWithParents(file, byName);
      String text =
          String.join("", hierarchy.values()).replace("\n@Simulated", "\n@Tag(\"simulated\")");
      if (!find("(?m)^((public |final )*class) ", hierarchy.get(file)).isEmpty()
          && !find(TEST, text).isEmpty()) {
        List<String> tags = find("(?m)^ *@[a-z.]*Tag\\(\"?([^\")]+)", text);
        List<String> sources =
            hierarchy.keySet().stream().map(one -> root.relativize(one).toString()).toList();
        classes.add(
            new TestClass(modules.get(file), nameOf(file.toString()), Set.copyOf(tags), sources));
      }
    }
    return classes;
  }

  private static Map<Path, String> readWithParents(Path file, Map<String, Path> byName)
      throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    if (file == null || !Files.exists(file)) {
      return texts;
    }
    String text = Files.readString(file);
    texts.put(file, text);
    for (String parent : find("(?m)^(?:\\w+ )*class \\w+(?:<[^{]*?>)?\\s+extends (\\w+)", text)) {
      List<String> imported = find("import " + PACKAGE + "([\\w.]+\\." + parent + ");", text);
      Path sibling = file.resolveSibling(parent + ".java");
      texts.putAll(
          readWithParents(imported.isEmpty() ? sibling : byName.get(imported.getFirst()), byName));
    }
    return texts;
  }

  static String nameOf(String file) {
    return file.replaceAll(".*/java/io/clusterapi/|\\.java$", "").replace('/', '.');
  }

  private static List<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  boolean isIn(Set<String> files) {
    return sources.stream().anyMatch(files::contains);
  }

  boolean has(String tag) {
    return tags.contains(tag);
  }
}
