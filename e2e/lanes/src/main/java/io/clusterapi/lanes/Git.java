package io.clusterapi.lanes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs Git in a checkout. */
record Git(Path root) {
  /** Returns the lines that the command prints, or its entries if it has the option {@code -z}. */
  List<String> run(String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of("git")));
    builder.command().addAll(List.of(arguments));
    builder.directory(root.toAbsolutePath().toFile());
    try {
      Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException("This command failed: " + String.join(" ", builder.command()));
      }
      return Stream.of(output.split("[\\x00\\n]")).filter(line -> !line.isEmpty()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }
}
