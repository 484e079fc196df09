package io.clusterapi.lanes;

import java.util.List;
import org.w3c.dom.Element;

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

  static TestResult of(Element test, String suite) {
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
        outermost(testClass),
        test.getAttribute("name").replaceAll("[(\\[{].*", ""),
        state,
        message.substring(0, Math.min(LONGEST_MESSAGE, message.length())));
  }

  static String outermost(String qualifiedName) {
    return qualifiedName.replace(TestClass.PACKAGE, "").replaceAll("\\$.*", "");
  }
}
