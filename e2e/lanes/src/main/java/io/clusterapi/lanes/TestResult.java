package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * One test in Surefire's reports.
 *
 * @param testClass the outermost class, named as in {@link TestClass}
 * @param message the start of the failure or of the reason for the skip, on one line
 */
record TestResult(String testClass, String method, State state, String message) {
  private static final int LONGEST_MESSAGE = 300;

  enum State {
    PASSED,
    FAILED,
    SKIPPED
  }

  /** Takes a class, or {@code CLASS#METHOD}. */
  boolean isNamedBy(String name) {
    return name.equals(testClass) || name.equals(testClass + "#" + method);
  }

  /** Reads all reports in a folder. */
  static List<TestResult> read(Path folder) throws IOException {
    List<TestResult> results = new ArrayList<>();
    try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "*.xml")) {
      for (Path file : reports) {
        results.addAll(readReport(file));
      }
    }
    return results;
  }

  private static List<TestResult> readReport(Path file) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      Element suite = factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement();
      NodeList cases = suite.getElementsByTagName("testcase");
      List<TestResult> results = new ArrayList<>();
      for (int i = 0; i < cases.getLength(); i++) {
        results.add(of((Element) cases.item(i), suite.getAttribute("name")));
      }
      return results;
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("Cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static TestResult of(Element test, String suite) {
    State state = State.PASSED;
    String message = "";
    for (String tag : List.of("skipped", "failure", "error")) {
      if (test.getElementsByTagName(tag).item(0) instanceof Element found) {
        state = tag.equals("skipped") ? State.SKIPPED : State.FAILED;
        String text =
            found.getAttribute("message").isBlank()
                ? found.getTextContent().strip().lines().findFirst().orElse("")
                : found.getAttribute("message");
        message = text.strip().replaceAll("\\s+", " ");
      }
    }
    String named = test.getAttribute("classname");
    String testClass = named.startsWith(TestClass.PACKAGE) ? named : suite;
    return new TestResult(
        testClass.replace(TestClass.PACKAGE, "").replaceAll("\\$.*", ""),
        test.getAttribute("name").replaceAll("[(\\[{].*", ""),
        state,
        message.substring(0, Math.min(LONGEST_MESSAGE, message.length())));
  }
}
