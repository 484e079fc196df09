package io.clusterapi.text;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads the text files of users: UTF-8, or UTF-16 with a byte order mark, as kubectl does. Any
 * other encoding causes a {@link CharConversionException}. Its message has the cause and the
 * solution and quotes nothing, and the caller adds the file's name.
 */
public final class TextFiles {
  private static final String REMEDY = ": save the file as UTF-8";

  private TextFiles() {}

  /** The text of a file, without its byte order mark. */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /** The text without its byte order mark. */
  public static String decode(byte[] content) throws CharConversionException {
    String text = decodeKeepingNul(content);
    if (text.indexOf('\0') >= 0) {
      throw new CharConversionException(
          "the text has NUL characters, as in UTF-32 or in UTF-16 without a byte order mark"
              + REMEDY);
    }
    return text;
  }

  /** Only for the passphrase of an existing backup, which may have NUL characters. */
  public static String decodeKeepingNul(byte[] content) throws CharConversionException {
    try (Reader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
      return reader.readAllAsString();
    } catch (IOException _) {
      throw new CharConversionException(
          "the text is not UTF-8, and not valid UTF-16 with a byte order mark" + REMEDY);
    }
  }
}
