package io.clusterapi.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which results an edit of a file makes invalid. */
class InputsTest {
  private static final List<TestClass> CLASSES =
      List.of(
          testClass("e2e", "e2e.Life", "ci"),
          testClass("e2e", "e2e.Manual", "long"),
          testClass("e2e", "e2e.Rules"),
          testClass("svc", "svc.Http", "ci"));

  private static final Map<String, String> FILES =
      Map.of(
          locate("e2e/e2e/Life.java"),
          "import static io.clusterapi.e2e.stack.Stack.start;\n// See docs/a.md, and Manual.",
          locate("e2e/e2e/Manual.java"),
          "Page.read();",
          locate("e2e/e2e/Rules.java"),
          "",
          locate("e2e/e2e/Page.java"),
          "root.resolve(\"docs/guide/\" + name);",
          locate("e2e/e2e/stack/Stack.java"),
          "io.clusterapi.loop.Clock clock;",
          locate("lib/loop/Clock.java"),
          "",
          locate("lib/loop/Listener.java"),
          "",
          "lib/src/test/resources/META-INF/services/Listener",
          "io.clusterapi.loop.Listener",
          locate("svc/svc/Http.java"),
          "",
          locate("svc/svc/Bean.java"),
          "import jakarta.inject.Singleton;");

  /** Expands MODULE/PACKAGE/NAME.java to the path of a test source. */
  private static String locate(String file) {
    return file.replaceFirst("^(\\w+)/(?!src/)(.*\\.java)$", "$1/src/test/java/io/clusterapi/$2");
  }

  private static TestClass testClass(String module, String name, String... tags) {
    String source = locate(module + "/" + name.replace('.', '/') + ".java");
    return new TestClass(module, name, Set.of(tags), List.of(source));
  }

  private static void append(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @ParameterizedTest
  @CsvSource({
    "docs/guide/a.md,                 Manual Rules",
    "README.md,                       Manual Rules",
    ".ci/turn,                        Rules",
    "e2e/e2e/Added.java,              Rules",
    "e2e/e2e/Manual.java,             Manual Rules",
    "e2e/e2e/Page.java,               Manual Rules",
    "e2e/e2e/stack/Stack.java,        Life Rules",
    "lib/loop/Clock.java,             Life Rules",
    "svc/svc/Bean.java,               Rules Http",
    "lib/loop/Listener.java,          Life Manual Rules Http",
    "e2e/last-release/tutorial.md,    Life Manual Rules Http",
    "e2e/src/test/resources/a.yaml,   Life Manual Rules Http",
    "lib/src/main/resources/page.md,  Life Manual Rules Http",
    "lib/src/main/java/Product.java,  Life Manual Rules Http",
    "pom.xml,                         Life Manual Rules Http"
  })
  void anEditAffectsOnlyTheClassesThatCanSeeIt(String edited, String affected, @TempDir Path root)
      throws IOException {
    Map<String, String> files = new TreeMap<>(FILES);
    for (Map.Entry<String, String> file : files.entrySet()) {
      append(root.resolve(file.getKey()), file.getValue());
    }
    Inputs before = new Inputs(root, files.keySet());

    files.put(locate(edited), "");
    append(root.resolve(locate(edited)), "\nedited");
    Inputs after = new Inputs(root, files.keySet());

    assertThat(CLASSES)
        .filteredOn(test -> !before.digestFor(List.of(test)).equals(after.digestFor(List.of(test))))
        .map(test -> test.name().replaceAll(".*\\.", ""))
        .containsExactly(affected.split(" "));
  }
}
