package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the test classes of all modules. It relies on the formatter's indentation. */
final class TestSources {
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^ +@(Test|TestFactory|TestTemplate|ParameterizedTest|RepeatedTest|Property|Example)\\b");
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@(?:[a-z.]+)?Tag\\(\"?([^\")]+)");
  private static final Pattern METHOD_TAG =
      Pattern.compile("(?m)^ +@(?:[a-z.]+)?Tag\\(\"?([^\")]+)");
  private static final Pattern ABSTRACT =
      Pattern.compile("(?m)^(public )?(abstract class|interface|@interface) ");
  private static final Pattern PARENT =
      Pattern.compile("(?m)^(?:\\w+ )*class \\w+(?:<[^{]*?>)?\\s+extends (\\w+)");

  private record Source(String module, String text) {}

  /** By the class's full name. */
  private final Map<String, Source> sources = new TreeMap<>();

  private TestSources() {}

  static List<TestClass> read(Path root) throws IOException {
    TestSources all = new TestSources();
    for (String module : matches(MODULE, Files.readString(root.resolve("pom.xml"))).toList()) {
      all.readModule(root, module);
    }
    return all.sources.keySet().stream().map(all::testClass).flatMap(Optional::stream).toList();
  }

  private void readModule(Path root, String module) throws IOException {
    Path folder = root.resolve(module).resolve("src/test/java");
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(any -> any.toString().endsWith(".java")).toList()) {
        String name = folder.relativize(file).toString().replace(".java", "").replace('/', '.');
        Source source = new Source(module, Files.readString(file));
        Source namesake = sources.put(name, source);
        if (namesake != null && TEST.matcher(namesake.text() + source.text()).find()) {
          throw new IOException(
              "%s and %s both have the test class %s. Rename one."
                  .formatted(namesake.module(), module, name));
        }
      }
    }
  }

  private Optional<TestClass> testClass(String name) {
    Source source = sources.get(name);
    String text = String.join("\n", withParents(name));
    if (ABSTRACT.matcher(source.text()).find() || !TEST.matcher(text).find()) {
      return Optional.empty();
    }
    text = text.replace("\n@Simulated\n", "\n@Tag(\"simulated\")\n");
    return Optional.of(
        new TestClass(
            source.module(),
            name.substring(TestClass.PACKAGE.length()),
            tags(CLASS_TAG, text),
            tags(METHOD_TAG, text)));
  }

  /** The texts of a class and of its superclasses among the tests. */
  private List<String> withParents(String name) {
    List<String> texts = new ArrayList<>();
    for (String next = name; sources.containsKey(next); next = parent(next)) {
      texts.add(sources.get(next).text());
    }
    return texts;
  }

  private String parent(String name) {
    String text = sources.get(name).text();
    Matcher parent = PARENT.matcher(text);
    if (!parent.find()) {
      return "";
    }
    return matches(Pattern.compile("import ([\\w.]+\\." + parent.group(1) + ");"), text)
        .findFirst()
        .orElse(name.substring(0, name.lastIndexOf('.') + 1) + parent.group(1));
  }

  private static Set<String> tags(Pattern pattern, String text) {
    return matches(pattern, text).collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
