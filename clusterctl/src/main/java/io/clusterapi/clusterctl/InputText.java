package io.clusterapi.clusterctl;

import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the text files that users name in options, in the encodings that kubectl supports. */
public final class InputText {
  private static final String STANDARD_INPUT = "-";

  /** Turns the content of a file into text. */
  @FunctionalInterface
  public interface Decoder {
    String decode(byte[] content) throws CharConversionException;
  }

  private InputText() {}

  /**
   * The text of a file.
   *
   * @param option the option that named it, for the messages
   * @param folder folder to which its path is relative
   * @param file its path, or {@code -} for standard input
   * @throws Failure with the file, the reason and the solution
   */
  public static String read(String option, Path folder, String file, InputStream standardInput) {
    return read(option, folder, file, standardInput, TextFiles::decode);
  }

  /** The same with another method of {@link TextFiles}. */
  public static String read(
      String option, Path folder, String file, InputStream standardInput, Decoder decoder) {
    boolean piped = file.equals(STANDARD_INPUT);
    try {
      return decoder.decode(
          piped ? standardInput.readAllBytes() : Files.readAllBytes(folder.resolve(file)));
    } catch (CharConversionException e) {
      throw new Failure(
          "Cannot read %s: %s.".formatted(piped ? "standard input" : file, e.getMessage()), "");
    } catch (IOException e) {
      if (file.contains("://")) {
        throw new Failure(
            "Cannot read %s: it is a URL, not a file.".formatted(file),
            "Download the file and specify its path with %s, or pipe its content in with %s -."
                .formatted(option, option));
      }
      throw new Failure(
          "Cannot read %s: %s.".formatted(file, why(folder.resolve(file), e)),
          "Check the path after %s.".formatted(option));
    }
  }

  private static String why(Path file, IOException failure) {
    if (Files.isDirectory(file)) {
      return "it is a directory";
    }
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    return Files.exists(file) ? failure.getMessage() : "there is no such file";
  }
}
