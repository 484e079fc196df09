package io.clusterapi.simulator.cloud;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * An append-only file with a line of JSON for each transaction: its changes and its entries of the
 * ledger. A line is handed to the operating system before {@link #append} returns, so it outlives
 * the process (not a power cut: a simulator need not pay for that).
 */
final class Journal implements AutoCloseable {
  private static final byte[] BEGIN = "{\"changes\":[".getBytes(StandardCharsets.UTF_8);
  private static final byte[] END = "]}\n".getBytes(StandardCharsets.UTF_8);

  /** A change of one resource, and where the file has it. */
  record Change(JsonNode json, long offset, int length) {}

  private final Path file;
  private RandomAccessFile open;
  private long size;

  private Journal(Path file) throws IOException {
    this.file = file;
    this.open = new RandomAccessFile(file.toFile(), "rw");
  }

  static Journal open(Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      return new Journal(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open " + file, e);
    }
  }

  /** Hands over every whole line; a torn last one was never answered and is left out. */
  void replay(BiConsumer<List<Change>, List<LedgerEntry>> each) {
    try (BufferedReader reader =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      long offset = 0;
      for (String text = reader.readLine(); text != null; text = reader.readLine()) {
        byte[] line = text.getBytes(StandardCharsets.UTF_8);
        List<Change> changes = new ArrayList<>();
        List<LedgerEntry> entries = new ArrayList<>();
        try {
          parse(line, offset, changes, entries);
        } catch (JsonProcessingException _) {
          return;
        }
        each.accept(changes, entries);
        offset += line.length + 1;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private static void parse(
      byte[] line, long offset, List<Change> changes, List<LedgerEntry> entries)
      throws IOException {
    try (JsonParser parser = Ledger.mapper().createParser(line)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        boolean ledger = parser.currentName().equals("ledger");
        parser.nextToken();
        while (parser.nextToken() == JsonToken.START_OBJECT) {
          long start = parser.currentTokenLocation().getByteOffset();
          if (ledger) {
            entries.add(parser.readValueAs(LedgerEntry.class));
          } else {
            JsonNode change = parser.readValueAsTree();
            int length = (int) (parser.currentLocation().getByteOffset() - start);
            changes.add(new Change(change, offset + start, length));
          }
        }
      }
    }
  }

  /** Replaces the content by these resources, atomically, and goes on appending after them. */
  void compact(List<Slot> slots) {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(next))) {
        for (Slot slot : slots) {
          out.write(BEGIN);
          out.write(readBytes(slot));
          out.write(END);
          slot.offset = size + BEGIN.length;
          size = slot.offset + slot.length + END.length;
        }
      }
      open.close();
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      open = new RandomAccessFile(file.toFile(), "rw");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  List<Change> append(List<? extends JsonNode> changes, List<LedgerEntry> entries) {
    try {
      List<Change> written = new ArrayList<>(changes.size());
      ByteArrayOutputStream line = new ByteArrayOutputStream(4096);
      line.write(BEGIN);
      for (JsonNode change : changes) {
        if (!written.isEmpty()) {
          line.write(',');
        }
        byte[] json = Ledger.mapper().writeValueAsBytes(change);
        written.add(new Change(change, size + line.size(), json.length));
        line.write(json);
      }
      line.write(("],\"ledger\":" + Ledger.json(entries) + "}\n").getBytes(StandardCharsets.UTF_8));
      open.seek(size);
      open.write(line.toByteArray());
      size += line.size();
      return written;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  JsonNode read(Slot slot) {
    try {
      return Ledger.mapper().readTree(readBytes(slot));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private byte[] readBytes(Slot slot) throws IOException {
    byte[] json = new byte[slot.length];
    open.seek(slot.offset);
    open.readFully(json);
    return json;
  }

  @Override
  public void close() {
    try {
      open.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
