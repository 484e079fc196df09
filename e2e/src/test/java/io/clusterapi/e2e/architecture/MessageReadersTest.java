package io.clusterapi.e2e.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.architecture.TextSearches.Search;
import io.clusterapi.model.conditions.LegacyMessages;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** No production code branches on the wording of our own messages (ADR 0096). */
class MessageReadersTest {
  private static final Path ROOT =
      Path.of(System.getProperty("capi.root", "..")).toAbsolutePath().normalize();
  private static final Pattern PRODUCT =
      Pattern.compile(
          "<module>((?:libs/|services/|schemas|clusterctl|deploy/local)[^<]*)</module>");

  /** A message that is searched for a word, or that a regular expression tests. */
  private static final Pattern IN_JAVASCRIPT =
      Pattern.compile(
          "(?i)(message|detail|remedy)\\??\\.(includes|startsWith|endsWith|indexOf|match|search)"
              + "\\(([\"'/]|`(?!\\$))|(message|detail|remedy) [!=]== [\"'`]\\w"
              + "|\\.(test|exec)\\([\\w.?]*(message|detail|remedy)");

  @Test
  void onlyTheListedMethodsSearchMessages() throws IOException, AnalyzerException {
    List<Search> searches =
        TextSearches.find(readProduct()).stream()
            .filter(search -> !search.type().equals(LegacyMessages.class.getName()))
            .toList();
    List<String> listed = readListed();

    assertThat(searches.stream().filter(search -> !listed.contains(nameOf(search))))
        .as(
            "Searches in messages. Give the fact a typed field, such as a ConditionCause. If"
                + " another program wrote the text, add the method to message-readers.txt")
        .isEmpty();
    assertThat(listed)
        .as("the methods in message-readers.txt; remove those that search no more")
        .isSubsetOf(searches.stream().map(MessageReadersTest::nameOf).toList());
  }

  @Test
  void theWebUiSearchesNoMessage() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path script : listFiles("src/main/resources", ".js")) {
      Files.readAllLines(script).forEach(line -> lines.add(script.getFileName() + ": " + line));
    }

    assertThat(lines).hasSizeGreaterThan(1000).noneMatch(IN_JAVASCRIPT.asPredicate());
  }

  @Test
  void everyPlantedSearchIsFound() throws IOException, AnalyzerException {
    try (InputStream code = Planted.class.getResourceAsStream("MessageReadersTest$Planted.class")) {
      assertThat(TextSearches.find(List.of(read(code.readAllBytes()))))
          .extracting(Search::method)
          .containsExactlyInAnyOrder(
              "direct", "inStream", "inJson", "helper", "byPattern", "computed", "equal", "phrase");
    }
    assertThat(
            List.of(
                "if (condition.message.includes(\"blocked\")) {",
                "const lost = /hosts .* gone/.test(wait.detail);",
                "return message === \"Paused\";"))
        .allMatch(IN_JAVASCRIPT.asPredicate());
  }

  /** One method for each way to search a message, and two that do no harm. */
  static final class Planted {
    private static final Pattern AUTHOR = Pattern.compile("by (.+) with");

    private Planted() {}

    static boolean direct(Condition condition) {
      return condition.getMessage().startsWith("Generating");
    }

    static boolean inStream(List<Condition> conditions) {
      return conditions.stream().map(Condition::getMessage).anyMatch(text -> text.contains("gone"));
    }

    static boolean inJson(JsonNode condition) {
      return condition.path("message").asText().strip().endsWith("expired");
    }

    static boolean throughHelper(RuntimeException failure) {
      return helper(failure.getMessage());
    }

    static boolean helper(String text) {
      return text.contains("Identity");
    }

    static boolean byPattern(Condition condition) {
      return AUTHOR.matcher(condition.getMessage()).find();
    }

    static boolean computed(Condition condition, String name) {
      return condition.getMessage().startsWith(name);
    }

    static boolean equal(Optional<Condition> condition) {
      return "Paused".equals(condition.map(Condition::getMessage).orElse(""));
    }

    static String phrase(String text) {
      return text.contains("is blocked") ? text : "Scaling is blocked because of a check";
    }

    static boolean layout(Condition condition) {
      return condition.getMessage().contains("\n* ");
    }

    static boolean code(Condition condition) {
      return condition.getReason().equals("Paused");
    }
  }

  private static String nameOf(Search search) {
    return search.type().replaceFirst(".*\\.", "") + "." + search.method();
  }

  private static List<String> readListed() throws IOException {
    try (InputStream list = MessageReadersTest.class.getResourceAsStream("/message-readers.txt")) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    }
  }

  private static List<ClassNode> readProduct() throws IOException {
    List<ClassNode> classes = new ArrayList<>();
    for (Path file : listFiles("target/classes", ".class")) {
      classes.add(read(Files.readAllBytes(file)));
    }
    return classes;
  }

  private static List<Path> listFiles(String directory, String suffix) throws IOException {
    List<Path> found = new ArrayList<>();
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    for (String module : PRODUCT.matcher(pom).results().map(match -> match.group(1)).toList()) {
      Path top = ROOT.resolve(module).resolve(directory);
      try (Stream<Path> files = Files.isDirectory(top) ? Files.walk(top) : Stream.empty()) {
        files.filter(file -> file.toString().endsWith(suffix)).forEach(found::add);
      }
    }
    return found;
  }

  private static ClassNode read(byte[] code) {
    ClassNode type = new ClassNode();
    new ClassReader(code).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return type;
  }
}
