package io.clusterapi.simulator.workload.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * The file behind a store: one line per change, rewritten when most of it is history. It is open
 * only during an operation of the store, since thousands of clusters would otherwise hold a
 * descriptor each. Guarded by the store's lock.
 */
final class ObjectJournal {
  private static final int SLACK_LINES = 256;
  private static final byte[] END = {'}', '\n'};

  private final Path file;
  private RandomAccessFile open;
  private int lines;

  /** Stands for the file after {@link #detach}; null until then. */
  private byte[] detached;

  ObjectJournal(Path file) {
    this.file = file;
  }

  /** Hands over each change and returns the last revision. A torn last line is cut off. */
  long load(Consumer<Version> each) {
    if (!Files.exists(file)) {
      return 0;
    }
    try {
      byte[] all = Files.readAllBytes(file);
      long revision = 0;
      int start = 0;
      for (int end = lineEnd(all, 0); end >= 0; end = lineEnd(all, start)) {
        ObjectNode change;
        try {
          change = Json.object(Arrays.copyOfRange(all, start, end));
        } catch (UncheckedIOException | ClassCastException _) {
          break;
        }
        revision = Math.max(revision, change.path("revision").asLong());
        if (!change.path("key").asText().isEmpty()) {
          each.accept(version(change, start, end));
        }
        lines++;
        start = end + 1;
      }
      if (start < all.length) {
        opened().setLength(start);
      }
      return revision;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the objects in " + file, e);
    }
  }

  private static int lineEnd(byte[] all, int from) {
    for (int i = from; i < all.length; i++) {
      if (all[i] == '\n') {
        return i;
      }
    }
    return -1;
  }

  private static Version version(ObjectNode change, int start, int end) {
    String path = change.path("key").asText();
    long revision = change.path("revision").asLong();
    if (!(change.get("object") instanceof ObjectNode object)) {
      return Version.deletion(path, revision);
    }
    int offset = start + head(path, revision, true).length;
    Version version = Version.of(path, revision, object, end - 1 - offset);
    version.offset = offset;
    return version;
  }

  private static byte[] head(String path, long revision, boolean object) {
    return ("{\"key\":\"" + path + "\",\"revision\":" + revision + (object ? ",\"object\":" : ""))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] line(String path, long revision, byte[] json) {
    byte[] head = head(path, revision, json.length > 0);
    byte[] line = Arrays.copyOf(head, head.length + json.length + END.length);
    System.arraycopy(json, 0, line, head.length, json.length);
    System.arraycopy(END, 0, line, head.length + json.length, END.length);
    return line;
  }

  private static byte[] revisionLine(long revision) {
    return line("", revision, new byte[0]);
  }

  /**
   * @param json empty for a deletion
   */
  void append(Version version, byte[] json) {
    version.offset = append(line(version.path, version.revision, json)) - END.length - json.length;
    if (!version.isDeletion()) {
      version.keep(json);
    }
  }

  /** Returns the file's new length. */
  private long append(byte[] line) {
    if (detached != null) {
      detached = Arrays.copyOf(detached, detached.length + line.length);
      System.arraycopy(line, 0, detached, detached.length - line.length, line.length);
      return detached.length;
    }
    try {
      long end = opened().length();
      open.seek(end);
      open.write(line);
      lines++;
      return end + line.length;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the objects to " + file, e);
    }
  }

  byte[] read(Version version) {
    byte[] json = version.warm();
    if (json == null) {
      json = peek(version);
      version.keep(json);
    }
    return json;
  }

  /** Reads without displacing other objects from memory. */
  private byte[] peek(Version version) {
    byte[] json = version.warm();
    if (json != null) {
      return json;
    }
    json = new byte[version.length];
    if (detached != null) {
      System.arraycopy(detached, (int) version.offset, json, 0, json.length);
      return json;
    }
    try {
      opened().seek(version.offset);
      open.readFully(json);
      return json;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the objects in " + file, e);
    }
  }

  private RandomAccessFile opened() throws IOException {
    if (open == null) {
      if (lines == 0) {
        Files.createDirectories(file.getParent());
      }
      open = new RandomAccessFile(file.toFile(), "rw");
    }
    return open;
  }

  /** Closes the file until it is needed again. */
  void release() {
    RandomAccessFile closing = open;
    open = null;
    try {
      if (closing != null) {
        closing.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close " + file, e);
    }
  }

  /** Goes on in memory, so that the file can be deleted. */
  void detach() {
    try {
      if (detached == null) {
        detached = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the objects in " + file, e);
    }
  }

  /** Writes a journal of these versions, and returns the offset of each in it. */
  long[] write(OutputStream out, Collection<Version> versions, long revision) throws IOException {
    long[] offsets = new long[versions.size()];
    long written = 0;
    int next = 0;
    for (Version version : versions) {
      byte[] line = line(version.path, version.revision, peek(version));
      out.write(line);
      written += line.length;
      offsets[next++] = written - END.length - version.length;
    }
    // The revision may be that of a deletion: a restart must not hand it out again.
    out.write(revisionLine(revision));
    return offsets;
  }

  /** Begins the file with another journal, and goes on at a revision that is not below its own. */
  void begin(byte[] journal, long revision) {
    append(journal);
    append(revisionLine(revision));
    release();
  }

  boolean isFarLongerThan(int mostLines) {
    return detached == null && lines >= mostLines + SLACK_LINES;
  }

  /** Rewrites the file with these versions alone, oldest first. */
  void compact(List<Version> versions, long revision) {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    long[] offsets;
    try (var out = new BufferedOutputStream(Files.newOutputStream(next))) {
      offsets = write(out, versions, revision);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the objects to " + next, e);
    }
    release();
    try {
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot replace the objects in " + file, e);
    }
    for (int i = 0; i < offsets.length; i++) {
      versions.get(i).offset = offsets[i];
    }
    lines = versions.size() + 1;
  }
}
