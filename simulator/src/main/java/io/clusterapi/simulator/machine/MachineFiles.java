package io.clusterapi.simulator.machine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A machine's file system: absolute path to file. Kept in a journal of one line per change, so that
 * a restart finds every file that was written; read back only when first asked for. Safe for use
 * from several threads.
 */
public final class MachineFiles {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A larger file, such as a snapshot, lies beside the journal and leaves no trace in it. */
  private static final int MOST_JOURNALED_BYTES = 512 * 1024;

  private final Path journal;
  private final Map<String, MachineFile> unjournaled;

  /** Given up when memory is short: 3000 machines with 30 KB of files each would need 90 MB. */
  private SoftReference<Map<String, MachineFile>> read = new SoftReference<>(null);

  private MachineFiles(Path journal, Map<String, MachineFile> unjournaled) {
    this.journal = journal;
    this.unjournaled = unjournaled;
  }

  public static MachineFiles inMemory() {
    return new MachineFiles(null, new TreeMap<>());
  }

  /** Files kept in the journal at the path, which need not exist yet. */
  public static MachineFiles journaled(Path journal) {
    return new MachineFiles(journal, null);
  }

  public synchronized Optional<MachineFile> read(String path) {
    return Optional.ofNullable(loaded().get(path));
  }

  public Optional<String> readText(String path) {
    return read(path).map(MachineFile::text);
  }

  public boolean exists(String path) {
    return read(path).isPresent();
  }

  /** Paths that start with the prefix, in order. */
  public synchronized Set<String> list(String prefix) {
    Set<String> found = new TreeSet<>();
    for (String path : loaded().keySet()) {
      if (path.startsWith(prefix)) {
        found.add(path);
      }
    }
    return found;
  }

  /** The file at this path, or the files in this folder and below. */
  public synchronized Set<String> listTree(String path) {
    return exists(path) ? Set.of(path) : list(path + "/");
  }

  /**
   * Renames a file or folder, or moves it into a folder whose path ends with a slash.
   *
   * @return whether there was anything to move
   */
  public synchronized boolean move(String from, String to) {
    String target = to.endsWith("/") ? to + from.substring(from.lastIndexOf('/') + 1) : to;
    Set<String> paths = listTree(from);
    for (String path : paths) {
      MachineFile file = read(path).orElseThrow();
      delete(path);
      write(target + path.substring(from.length()), file);
    }
    return !paths.isEmpty();
  }

  public synchronized void write(String path, MachineFile file) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("the path of a file must be absolute, found: " + path);
    }
    loaded().put(path, file);
    ObjectNode line = JSON.createObjectNode().put("path", path);
    line.put("owner", file.owner()).put("permissions", file.permissions());
    if (file.content().length > MOST_JOURNALED_BYTES) {
      append(line, file.content());
    } else {
      append(line.put("content", file.content()), null);
    }
  }

  public void write(String path, String text) {
    write(path, MachineFile.of(text));
  }

  public synchronized void delete(String path) {
    if (loaded().remove(path) != null) {
      append(JSON.createObjectNode().put("path", path).put("deleted", true), null);
    }
  }

  private Path besideJournal(JsonNode line) {
    byte[] path = line.path("path").asText().getBytes(StandardCharsets.UTF_8);
    return journal.resolveSibling(UUID.nameUUIDFromBytes(path) + ".content");
  }

  /**
   * @param large the content of a file that is too large for the journal, else null
   */
  private void append(ObjectNode line, byte[] large) {
    if (journal == null) {
      return;
    }
    try {
      if (large != null) {
        Files.createDirectories(journal.getParent());
        Files.write(besideJournal(line), large);
      } else if (line.has("deleted")) {
        Files.deleteIfExists(besideJournal(line));
      }
      byte[] bytes = (JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8);
      appendTo(journal, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the machine's files to " + journal, e);
    }
  }

  /** Appends to a file, and makes its folder only if that is missing. */
  static void appendTo(Path file, byte[] bytes) throws IOException {
    try {
      Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (NoSuchFileException _) {
      Files.createDirectories(file.getParent());
      Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  /** Frees the memory of the files. Few are read after the boot. */
  synchronized void unload() {
    read.clear();
  }

  private Map<String, MachineFile> loaded() {
    if (journal == null) {
      return unjournaled;
    }
    Map<String, MachineFile> files = read.get();
    if (files == null) {
      files = new TreeMap<>();
      if (Files.exists(journal)) {
        load(files);
      }
      read = new SoftReference<>(files);
    }
    return files;
  }

  private void load(Map<String, MachineFile> files) {
    try {
      for (String text : Files.readAllLines(journal)) {
        JsonNode line;
        try {
          line = JSON.readTree(text);
        } catch (IOException _) {
          break; // the last line of a process that was killed while writing it
        }
        String path = line.path("path").asText();
        if (line.has("deleted") || (!line.has("content") && !Files.exists(besideJournal(line)))) {
          files.remove(path);
        } else {
          files.put(
              path,
              new MachineFile(
                  line.has("content")
                      ? line.path("content").binaryValue()
                      : Files.readAllBytes(besideJournal(line)),
                  line.path("owner").asText(),
                  line.path("permissions").asText()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the machine's files from " + journal, e);
    }
  }
}
