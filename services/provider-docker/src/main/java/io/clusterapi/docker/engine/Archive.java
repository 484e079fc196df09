package io.clusterapi.docker.engine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Files for a container, which root owns. An engine takes and returns files as a tar archive. */
public final class Archive {
  private final Map<TarArchiveEntry, byte[]> entries = new LinkedHashMap<>();

  /** Adds a file. The engine creates its folders. */
  public Archive file(String path, int mode, byte[] content) {
    TarArchiveEntry entry = new TarArchiveEntry(path);
    entry.setMode(mode);
    entry.setSize(content.length);
    entries.put(entry, content);
    return this;
  }

  /** Adds a text file. */
  public Archive file(String path, int mode, String content) {
    return file(path, mode, content.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds a symbolic link. */
  public Archive link(String path, String target) {
    TarArchiveEntry entry = new TarArchiveEntry(path, TarConstants.LF_SYMLINK);
    entry.setLinkName(target);
    entries.put(entry, new byte[0]);
    return this;
  }

  /** The tar archive. */
  public byte[] bytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      for (Map.Entry<TarArchiveEntry, byte[]> entry : entries.entrySet()) {
        entry.getKey().setUserName("root");
        tar.putArchiveEntry(entry.getKey());
        tar.write(entry.getValue());
        tar.closeArchiveEntry();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** The start of the first file of an archive, as text; empty if it has no file. */
  static String firstText(byte[] archive, int mostBytes) {
    try (TarArchiveInputStream tar = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
      return tar.getNextEntry() == null
          ? ""
          : new String(tar.readNBytes(mostBytes), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
