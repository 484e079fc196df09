package io.clusterapi.e2e.fuzz;

import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A parser under test. A target does not depend on Jazzer, so plain tests can replay findings. */
interface FuzzTarget {
  /** Has a directory of inputs for each target. It is relative to this module. */
  String FINDINGS = "src/test/resources/fuzz";

  Map<String, Supplier<FuzzTarget>> BY_NAME =
      Map.of(
          "templates", TemplateTarget::new,
          "selectors", SelectorTarget::new,
          "patches", PatchTarget::new,
          "protobuf", ProtobufTarget::new,
          "yaml", YamlTarget::new,
          "calendars", CalendarTarget::new,
          "pem", PemTarget::new,
          "archives", ArchiveTarget::new);

  /**
   * Parses the input and checks the result. It catches only the parser's documented rejection, so
   * everything that it throws is a finding.
   *
   * @return whether the parser accepted the input
   */
  boolean accepts(byte[] input) throws Exception;

  /** Inputs to start from, derived from the project's own files. */
  Stream<byte[]> seeds() throws Exception;
}
