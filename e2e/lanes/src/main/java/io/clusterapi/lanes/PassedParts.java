package io.clusterapi.lanes;

import io.clusterapi.lanes.Run.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Remembers what has passed. It has one file for each class of a divisible part, so a result stays
 * valid when a new class shifts the others into different parts.
 *
 * @param inputs returns a digest of everything on which the result of these classes depends
 */
record PassedParts(Path directory, Function<List<TestClass>, String> inputs) {
  /** Returns what must still run of a part. */
  Optional<Part> findOpen(Part part) throws IOException {
    List<Part> open = new ArrayList<>();
    for (Part piece : part.divide()) {
      Path file = fileOf(piece);
      if (!Files.exists(file) || !Files.readString(file).equals(inputs.apply(piece.classes()))) {
        open.add(piece);
      }
    }
    return open.isEmpty() ? Optional.empty() : Optional.of(part.with(Lanes.listClasses(open)));
  }

  /** A class whose tests were all skipped has not passed. A failure revokes an earlier pass. */
  void record(Outcome outcome) throws IOException {
    Files.createDirectories(directory);
    for (Part piece : outcome.part().divide()) {
      if (outcome.failures().isEmpty()
          && piece.classes().stream().anyMatch(outcome::hasPassedTest)) {
        Files.writeString(fileOf(piece), inputs.apply(piece.classes()));
      } else {
        Files.deleteIfExists(fileOf(piece));
      }
    }
  }

  private Path fileOf(Part piece) {
    return directory.resolve(Inputs.digest(piece.command()));
  }
}
