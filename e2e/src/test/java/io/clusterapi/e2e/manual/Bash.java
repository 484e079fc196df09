package io.clusterapi.e2e.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * One session of the real bash. A function can take the place of a program and hand its call to the
 * test, since no other process can call a simulation. The simulation's clock stands still while
 * bash works.
 */
final class Bash implements AutoCloseable {
  /** The test and bash take turns: each writes its files, and then one line to the other. */
  private static final String SESSION =
      """
      set -o pipefail
      exec 3>&1 4<&0
      hand_over() {
        local call code
        call=$(mktemp -d "$TALK/call-XXXXXX")
        printf '%s\\0' "$KUBECONFIG" "$@" > "$call/words"
        case " $* " in ' clusterctl '* | *' -f - '*) cat ;; esac > "$call/input"
        echo "call $call" >&3
        read -r -u 4 code
        cat "$call/output"
        return "$code"
      }
      for program in "$@"; do
        eval "$program() { hand_over $program \\"\\$@\\"; }"
      done
      while read -r -u 4 _; do
        source "$TALK/command" < "$TALK/input" > "$TALK/output" 2>&1
        echo "done $?" >&3
      done
      """;

  record Result(int exitCode, String output) {}

  /**
   * @param kubeconfig the session's variable {@code KUBECONFIG}
   * @param input the standard input
   */
  record Call(Path folder, String kubeconfig, List<String> arguments, String input) {}

  @FunctionalInterface
  interface Program {
    Result run(Call call) throws Exception;
  }

  private final Path folder;
  private final Path talk;
  private final Map<String, Program> standIns;
  private final Process process;
  private final BufferedReader from;
  private final Writer to;

  Bash(Path folder, Map<String, String> environment, Map<String, Program> standIns)
      throws IOException {
    this(folder, environment, standIns, List.of());
  }

  /**
   * @param login the command that starts bash on another host, which has the folder at the same
   *     path
   */
  Bash(
      Path folder,
      Map<String, String> environment,
      Map<String, Program> standIns,
      List<String> login)
      throws IOException {
    this.folder = folder;
    this.talk = Files.createDirectories(folder.resolve(".bash"));
    this.standIns = standIns;
    ProcessBuilder builder =
        new ProcessBuilder("env", "TALK=" + talk, "bash", "-c", SESSION, "bash");
    builder.command().addAll(0, login);
    // The session's user may be unable to create a file here.
    Files.writeString(talk.resolve("output"), "").toFile().setWritable(true, login.isEmpty());
    builder.command().addAll(standIns.keySet());
    builder.environment().remove("KUBECONFIG");
    builder.environment().putAll(environment);
    builder.environment().put("HOME", folder.toString());
    process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    from = process.inputReader(UTF_8);
    to = process.outputWriter(UTF_8);
  }

  /** Runs a line, and returns what it wrote to both of its outputs. */
  Result type(String command, String input) throws Exception {
    Files.writeString(talk.resolve("command"), command + "\n");
    Files.writeString(talk.resolve("input"), input);
    String said = tell("go");
    while (said.startsWith("call ")) {
      said = tell(Integer.toString(answer(Path.of(said.substring("call ".length())))));
    }
    if (!said.startsWith("done ")) {
      throw new IllegalStateException("bash says: " + said);
    }
    return new Result(
        Integer.parseInt(said.substring("done ".length())),
        Files.readString(talk.resolve("output")));
  }

  private String tell(String line) throws IOException {
    to.write(line + "\n");
    to.flush();
    String said = from.readLine();
    return said == null ? "nothing; it has ended" : said;
  }

  private int answer(Path call) throws Exception {
    List<String> words = List.of(Files.readString(call.resolve("words")).split("\0"));
    String input = Files.readString(call.resolve("input"));
    Result result =
        standIns
            .get(words.get(1))
            .run(new Call(folder, words.get(0), words.subList(2, words.size()), input));
    Files.writeString(call.resolve("output"), result.output());
    return result.exitCode();
  }

  @Override
  public void close() throws IOException {
    to.close();
    process.descendants().forEach(ProcessHandle::destroy);
    process.toHandle().destroy();
  }
}
