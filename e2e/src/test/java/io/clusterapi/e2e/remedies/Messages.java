package io.clusterapi.e2e.remedies;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The texts of the product's sources and of its page. */
final class Messages {
  static final Path ROOT = Path.of(System.getProperty("capi.root", ".."));

  /** Stands for the name of an object. Other values that a text is joined with are {@code %s}. */
  static final String NAME = "%N";

  private static final List<String> PRODUCT =
      List.of("schemas", "libs", "services", "clusterctl", "deploy/local");
  private static final Pattern IS_NAME = Pattern.compile("(.*\\.)?name(Of\\(.*|\\(\\))?");

  record Message(Path file, String text) {
    String place() {
      return file.getFileName().toString();
    }
  }

  private Messages() {}

  /** The texts of each file that has a match of the pattern. */
  static List<Message> inFilesWith(Pattern wanted) throws IOException {
    List<Message> messages = new ArrayList<>();
    List<Path> java = new ArrayList<>();
    for (Path file : sources()) {
      String text = Files.readString(file);
      if (!wanted.matcher(text).find()) {
        continue;
      }
      if (file.toString().endsWith(".java")) {
        java.add(file);
      } else {
        text.lines()
            .filter(line -> !line.strip().matches("(//|/?\\*).*"))
            .forEach(line -> messages.add(new Message(file, line.replaceAll("\\$\\{.*?}", "%s"))));
      }
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  files,
                  null,
                  List.of("-proc:none"),
                  null,
                  files.getJavaFileObjectsFromPaths(java));
      for (CompilationUnitTree unit : task.parse()) {
        new Collector(Path.of(unit.getSourceFile().toUri()), messages).scan(unit, null);
      }
    }
    return messages;
  }

  /** The production code, and the scripts of the page. */
  static List<Path> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String part : PRODUCT) {
      Files.walkFileTree(
          ROOT.resolve(part),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
              return Set.of("target", "test").contains(folder.getFileName().toString())
                  ? FileVisitResult.SKIP_SUBTREE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (file.toString().matches(".*/src/main/(java/.*\\.java|resources/page/.*\\.js)")) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            }
          });
    }
    found.sort(null);
    return found;
  }

  private static final class Collector extends TreeScanner<Void, Void> {
    private final Path file;
    private final List<Message> messages;

    Collector(Path file, List<Message> messages) {
      this.file = file;
      this.messages = messages;
    }

    @Override
    public Void visitLiteral(LiteralTree literal, Void nothing) {
      if (literal.getValue() instanceof String text) {
        add(text);
      }
      return null;
    }

    @Override
    public Void visitBinary(BinaryTree binary, Void nothing) {
      if (binary.getKind() != Tree.Kind.PLUS) {
        return super.visitBinary(binary, nothing);
      }
      add(join(binary));
      return null;
    }

    private void add(String text) {
      messages.add(new Message(file, text.replace("%n", "\n").replaceAll("%\\d\\$", "%")));
    }

    private String join(ExpressionTree part) {
      if (part instanceof ParenthesizedTree inner) {
        return join(inner.getExpression());
      }
      if (part instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
        return join(sum.getLeftOperand()) + join(sum.getRightOperand());
      }
      if (part instanceof LiteralTree literal) {
        return String.valueOf(literal.getValue());
      }
      scan(part, null);
      return IS_NAME.matcher(part.toString()).matches() ? NAME : "%s";
    }
  }
}
