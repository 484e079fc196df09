package io.clusterapi.e2e.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the inputs with which the fuzzer has found bugs. It does not load Jazzer. */
class FuzzFindingsTest {
  private static final Path FINDINGS = Settings.root().resolve("e2e").resolve(FuzzTarget.FINDINGS);

  static List<Path> findings() throws IOException {
    try (Stream<Path> files = Files.walk(FINDINGS)) {
      return files.filter(Files::isRegularFile).map(FINDINGS::relativize).sorted().toList();
    }
  }

  static Iterable<String> targets() {
    return new TreeSet<>(FuzzTarget.BY_NAME.keySet());
  }

  @ParameterizedTest
  @MethodSource("findings")
  void aFindingIsAcceptedOrRejected(Path finding) throws IOException {
    FuzzTarget target = FuzzTarget.BY_NAME.get(finding.getName(0).toString()).get();
    byte[] input = Files.readAllBytes(FINDINGS.resolve(finding));

    assertThatCode(() -> target.accepts(input)).doesNotThrowAnyException();
  }

  /** A target that accepts no seed would test only the first check of its parser. */
  @ParameterizedTest
  @MethodSource("targets")
  void aTargetAcceptsOneOfItsSeeds(String name) throws Exception {
    FuzzTarget target = FuzzTarget.BY_NAME.get(name).get();
    boolean accepted = false;
    for (Iterator<byte[]> seeds = target.seeds().iterator(); !accepted && seeds.hasNext(); ) {
      accepted = target.accepts(seeds.next());
    }
    assertThat(accepted).isTrue();
  }
}
