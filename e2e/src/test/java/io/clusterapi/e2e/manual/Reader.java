package io.clusterapi.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Types the manual's commands into bash as they stand, and compares what the page shows. */
public final class Reader implements AutoCloseable {
  private final Bash bash;
  private final Map<String, String> ownWords = new LinkedHashMap<>();

  Reader(Bash bash) {
    this.bash = bash;
  }

  /** A reader with a prepared shell, in an empty folder that then looks like a clone. */
  public static Reader of(Stack simulated, Path folder) throws Exception {
    Reader reader = beforeTheTutorial(simulated, folder);
    reader.follow("tutorial.md", "Prepare your shell");
    return reader;
  }

  /**
   * A reader on a host with real programs.
   *
   * @param login runs its further arguments on that host
   * @param shared an empty directory that the host has at the same path
   */
  public static Reader loggedIn(List<String> login, Path shared) throws IOException {
    return new Reader(new Bash(shared, Map.of(), Map.of(), login));
  }

  static Reader beforeTheTutorial(Stack simulated, Path folder) throws IOException {
    return beforeTheTutorial(simulated, folder, Settings.root().resolve("examples"));
  }

  static Reader beforeTheTutorial(Stack simulated, Path folder, Path examples) throws IOException {
    Files.createDirectories(folder);
    Files.createSymbolicLink(folder.resolve("examples"), examples);
    Files.createSymbolicLink(folder.resolve(".local"), simulated.local().options().state().root());
    return new Reader(new Bash(folder, Map.of(), new SimulatedPrograms(simulated).byName()));
  }

  /** From now on, the reader puts an own name in the place of the page's. */
  public Reader with(String ofThePage, String own) {
    ownWords.put(ofThePage, own);
    return this;
  }

  /** Takes the steps under a heading, and returns all output. */
  public String follow(String page, String heading) throws Exception {
    return follow(Page.read(page).steps(heading));
  }

  public String follow(List<Step> steps) throws Exception {
    StringBuilder output = new StringBuilder();
    for (Step step : steps) {
      output.append(take(step));
    }
    return output.toString();
  }

  /** A step without a command is the test's own job. */
  public String take(Step ofThePage) throws Exception {
    if (ofThePage.commands().isEmpty()) {
      return "";
    }
    Step step = ofThePage.edited(this::useOwnWords);
    String command = String.join("\n", step.commands());
    Bash.Result result = bash.type(command, step.answer());
    String told = "%s%n$ %s%n%s".formatted(step.place(), command, result.output());
    System.out.println(told);
    assertThat(result.exitCode()).as("the exit code of %s", told).isEqualTo(step.exitCode());
    assertThat(step.findMissing(result.output())).as("the missing line of %s", told).isEmpty();
    return result.output();
  }

  /** Types a command of the test's own, which must succeed. */
  public String type(String command) throws Exception {
    return take(new Step("the test", 0, List.of(command), List.of(), 0));
  }

  private String useOwnWords(String line) {
    String own = line;
    for (Map.Entry<String, String> word : ownWords.entrySet()) {
      own = own.replace(word.getKey(), word.getValue());
    }
    return own;
  }

  @Override
  public void close() throws IOException {
    bash.close();
  }
}
