package io.clusterapi.benchmarks.report;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of one benchmark run; a file in {@code benchmarks/results}.
 *
 * @param name the file's name without its extension: the benchmark and its distinguishing options
 * @param benchmark the benchmark's name
 * @param measures one sentence that describes the benchmark
 * @param parameters the options of the run
 * @param environment the machine and software
 * @param measurements the figures
 * @param plots charts of some figures
 * @param notes caveats for the reader
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Result(
    String name,
    String benchmark,
    String measures,
    Map<String, String> parameters,
    Environment environment,
    List<Measurement> measurements,
    List<Plot> plots,
    List<String> notes) {

  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .configure(
              com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
              false);

  /** A copy with another name. */
  public Result named(String other) {
    return new Result(
        other, benchmark, measures, parameters, environment, measurements, plots, notes);
  }

  /** The folder of the results in a checkout. */
  public static Path folder(Path project) {
    return project.resolve("benchmarks").resolve("results");
  }

  /** The result's file in the folder. */
  public Path file(Path folder) {
    return folder.resolve(name + ".json");
  }

  /** Writes the result into the folder, replacing an earlier result of the same name. */
  public Path write(Path folder) {
    Path file = file(folder);
    try {
      Files.createDirectories(folder);
      Files.writeString(file, JSON.writeValueAsString(this) + "\n");
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /** All results of a folder, by the names of their files; none when there is no such folder. */
  public static List<Result> readAll(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .sorted()
          .map(Result::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot list " + folder, e);
    }
  }

  private static Result read(Path file) {
    try {
      return JSON.readValue(file.toFile(), Result.class);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the result " + file, e);
    }
  }
}
