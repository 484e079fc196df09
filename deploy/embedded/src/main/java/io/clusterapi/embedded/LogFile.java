package io.clusterapi.embedded;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The end of a server's log file. */
public final class LogFile {
  private static final int MOST_BYTES = 256 << 10;

  private LogFile() {}

  /**
   * The last lines of a file, each ending with a line break; reads no more than 256 KiB. After a
   * rotation, the earlier lines come from the rotated file.
   *
   * @return an empty text when the file is empty or absent
   */
  public static String tail(Path file, int lines) {
    String current = readEnd(file, MOST_BYTES);
    String rotated =
        readEnd(Path.of(file + ".1"), Math.max(0, MOST_BYTES - file.toFile().length()));
    List<String> all = (rotated + current).lines().toList();
    StringBuilder text = new StringBuilder();
    all.subList(Math.max(0, all.size() - lines), all.size())
        .forEach(line -> text.append(line).append(System.lineSeparator()));
    return text.toString();
  }

  private static String readEnd(Path file, long maxBytes) {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
      long length = open.length();
      byte[] bytes = new byte[(int) Math.min(length, maxBytes)];
      open.seek(length - bytes.length);
      open.readFully(bytes);
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
