package io.clusterapi.simulator.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.simulator.machine.ShellScript.NotUnderstood;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptRunTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          set -e; false; echo a                                   ~ 1 ~ ^^
          set -e; false && echo a; false || echo b; ! true; echo c ~ 0 ~ b c
          set -e; f() { false; echo a; }; f && echo b; f; echo c  ~ 1 ~ a b
          set -e; x=$(false); echo a                              ~ 1 ~ ^^
          set -e; false | cat; echo a | cat                       ~ 0 ~ a
          set -u; echo "$none"; echo a                            ~ 2 ~ ^^
          x=; echo ${x:?}; echo a                                 ~ 2 ~ ^^
          x=1; y=$(x=2; echo $x; exit 3); echo $x $y $((y + 5))   ~ 0 ~ 1 2 7
          f() { "$@"; }; f echo "it's" $0 $1                      ~ 0 ~ it's script first
          if false; then echo a; else echo b; fi                  ~ 0 ~ b
          x=false; until $x; do echo a; x=true; done              ~ 0 ~ a
          trap 'echo a' EXIT; exit 4; echo b                      ~ 4 ~ a
          echo a >/f; echo b >>/f; echo c >&2; cat </f            ~ 0 ~ a b
          f() { f; }; f                                           ~ 2 ~ ^^
          """)
  void aScriptEndsAndPrintsAsWithSh(String script, int code, String printed) throws Exception {
    CommandResult result =
        new ScriptRun(
                MachineFiles.inMemory(),
                ScriptRunTest::program,
                Runnable::run,
                _ -> {},
                true,
                new HashMap<>())
            .run(ShellScript.parseCompound(script), List.of("script", "first"))
            .toCompletableFuture()
            .join();

    assertThat(result.exitCode()).isEqualTo(code);
    assertThat(result.output().strip().replace('\n', ' ')).isEqualTo(printed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"if a; then b", "a $(if b) c", "for a in b; do c; done", "a |", "(a)", "a 'b"})
  void whatCannotBeReadIsRefused(String script) {
    assertThatThrownBy(() -> ShellScript.parseCompound(script)).isInstanceOf(NotUnderstood.class);
  }

  private static CompletionStage<Integer> program(
      List<String> words, byte[] input, ByteArrayOutputStream output) {
    if (words.getFirst().equals("echo")) {
      output.writeBytes((String.join(" ", words.subList(1, words.size())) + "\n").getBytes(UTF_8));
    } else if (words.getFirst().equals("cat")) {
      output.writeBytes(input);
    }
    return CompletableFuture.completedFuture(words.getFirst().equals("false") ? 1 : 0);
  }
}
