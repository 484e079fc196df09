package io.clusterapi.archive;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.MoveEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A list of entries in about a tenth of the memory that their objects would take. */
final class CompressedEntries {
  private static final int BATCH = 1_000;

  private final List<byte[]> full = new ArrayList<>();
  private final List<MoveEntry> last = new ArrayList<>();

  void add(MoveEntry entry) {
    last.add(entry);
    if (last.size() == BATCH) {
      full.add(compress(last));
      last.clear();
    }
  }

  /** Decompresses each batch only when it is read. */
  List<List<MoveEntry>> batches() {
    return new AbstractList<>() {
      @Override
      public List<MoveEntry> get(int index) {
        return index == full.size() ? last : decompress(full.get(index));
      }

      @Override
      public int size() {
        return full.size() + 1;
      }
    };
  }

  Iterable<MoveEntry> entries() {
    return () -> batches().stream().flatMap(List::stream).iterator();
  }

  private static byte[] compress(List<MoveEntry> batch) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(bytes)) {
      Mapper.json().writeValue(out, batch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static List<MoveEntry> decompress(byte[] batch) {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(batch))) {
      return List.of(Mapper.json().readValue(in, MoveEntry[].class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
