package io.clusterapi.lanes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
record TestResult(String testClass, String method, State state, double seconds, String message) {
  private static final int LONGEST_MESSAGE = 300;

  enum State {
    PASSED,
    FAILED,
    SKIPPED
  }

  /** Reads all reports in a folder. */
  static List<TestResult> read(Path folder) throws IOException {
    List<TestResult> results = new ArrayList<>();
    for (Path file : reports(folder)) {
      results.addAll(readReport(file));
    }
    return results;
  }

  /** Reads the reports of a part that still runs, and may be writing another report. */
  static List<TestResult> readSoFar(Path folder) throws IOException {
    List<TestResult> results = new ArrayList<>();
    for (Path file : reports(folder)) {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      if (text.stripTrailing().endsWith("</testsuite>")) {
        results.addAll(readReport(file));
      }
    }
    return results;
  }

  private static List<Path> reports(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(any -> any.toString().endsWith(".xml")).sorted().toList();
    }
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
    String time = test.getAttribute("time").replace(",", "");
    return new TestResult(
        testClass.replace(TestClass.PACKAGE, "").replaceAll("\\$.*", ""),
        test.getAttribute("name").replaceAll("[(\\[{].*", ""),
        state,
        time.isEmpty() ? 0 : Double.parseDouble(time),
        message.substring(0, Math.min(LONGEST_MESSAGE, message.length())));
  }

  String fullName() {
    return testClass + "#" + method;
  }
}
