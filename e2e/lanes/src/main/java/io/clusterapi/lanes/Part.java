package io.clusterapi.lanes;

import io.clusterapi.lanes.TestResult.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One command that runs tests.
 *
 * @param classes the test classes that must appear in its reports
 * @param alone whether it needs the whole machine
 * @param divisible whether the program is given the names of the classes to run
 */
record Part(
    String name, String program, List<TestClass> classes, boolean alone, boolean divisible) {
  /** A part whose program selects the tests itself. */
  static Part fixed(String name, String program, List<TestClass> classes, boolean alone) {
    return new Part(name, program, classes, alone, false);
  }

  /** A divisible part has the name of its first class. */
  static Part of(String program, List<TestClass> classes, boolean alone) {
    return new Part(classes.getFirst().name(), program, classes, alone, true);
  }

  /** The same part with only these classes, if it is divisible. */
  Part with(List<TestClass> some) {
    return divisible ? of(program, some, alone) : this;
  }

  List<Part> divide() {
    return divisible ? classes.stream().map(test -> with(List.of(test))).toList() : List.of(this);
  }

  String command() {
    List<String> names = classes.stream().map(test -> TestClass.PACKAGE + test.name()).toList();
    return divisible ? program + " -Dtest=" + String.join(",", names) : program;
  }

  /** Starts the command. The folder gets the log and the reports. */
  Process start(Path folder, List<String> options) throws IOException {
    try (Stream<Path> earlier = Files.list(Files.createDirectories(folder))) {
      for (Path file : earlier.toList()) {
        Files.delete(file);
      }
    }
    ProcessBuilder builder = new ProcessBuilder(command().split(" "));
    builder.command().addAll(options);
    // The root pom.xml reads both.
    builder.environment().put("CAPI_TEST_REPORTS", folder.toAbsolutePath().toString());
    builder.environment().put("CAPI_TEST_PART", name);
    builder.redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile());
    Process process = builder.start();
    process.getOutputStream().close();
    return process;
  }

  /** A part fails unless this is empty. A skip or a missing report is a failure too. */
  List<String> judge(int exitCode, List<TestResult> tests, List<String> allowedSkips) {
    List<String> failures = new ArrayList<>();
    for (TestResult test : tests) {
      String fullName = test.testClass() + "#" + test.method();
      boolean maySkip = allowedSkips.stream().anyMatch(test::isNamedBy);
      if (test.state() == State.FAILED || (test.state() == State.SKIPPED && !maySkip)) {
        failures.add("%s %s: %s".formatted(test.state(), fullName, test.message()));
      }
    }
    if (exitCode != 0) {
      failures.add("The part %s ended with exit code %d.".formatted(name, exitCode));
      return failures;
    }
    if (tests.isEmpty() && classes.isEmpty()) {
      failures.add("The part %s ran no test.".formatted(name));
    }
    classes.stream()
        .filter(wanted -> !allowedSkips.contains(wanted.name()))
        .filter(wanted -> tests.stream().noneMatch(test -> test.testClass().equals(wanted.name())))
        .forEach(wanted -> failures.add(wanted.name() + " ran no test."));
    return failures;
  }
}
