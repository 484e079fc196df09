package io.clusterapi.archive;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Streams an archive: a ZIP with the salt, an index, and a numbered part for each entry. It holds
 * one page of contents at a time. No name of an object becomes a name of a file.
 */
public final class ArchiveWriter {
  /** Its name tells the version of the format. */
  public static final String SALT = "salt.v1";

  public static final String INDEX = "index";

  /** The optional part with the {@link InstallationFiles}. Releases before 0.8 ignore it. */
  public static final String INSTALLATION = "installation";

  private static final int BUFFER = 64 * 1024;

  private final byte[] salt = ArchiveCipher.random(16);
  private final ArchiveCipher cipher;
  private int parts;
  private String checksum;

  public ArchiveWriter(String passphrase) {
    try {
      cipher = new ArchiveCipher(passphrase, salt);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has PBKDF2", e);
    }
  }

  /**
   * @param out stays open
   * @param batches the index's copied entries, and then its moved ones
   * @param source reads one of {@link Pages#of}
   */
  public void write(
      OutputStream out,
      ArchiveIndex<?> index,
      Iterable<List<MoveEntry>> batches,
      Function<List<MoveEntry>, List<MoveItem>> source)
      throws IOException {
    write(out, index, Optional.empty(), batches, source);
  }

  void write(
      OutputStream out,
      ArchiveIndex<?> index,
      Optional<InstallationFiles> installation,
      Iterable<List<MoveEntry>> batches,
      Function<List<MoveEntry>, List<MoveItem>> source)
      throws IOException {
    parts = 0;
    MessageDigest digest = sha256();
    try (ZipOutputStream zip =
        new ZipOutputStream(
            new BufferedOutputStream(
                new DigestOutputStream(new UnclosedStream(out), digest), BUFFER))) {
      zip.setLevel(0);
      zip.putNextEntry(new ZipEntry(SALT));
      zip.write(salt);
      put(zip, INDEX, index);
      if (installation.isPresent()) {
        put(zip, INSTALLATION, installation.get());
      }
      for (List<MoveEntry> batch : batches) {
        putAll(zip, batch, source);
      }
    }
    checksum = HexFormat.of().formatHex(digest.digest());
  }

  private void putAll(
      ZipOutputStream zip, List<MoveEntry> batch, Function<List<MoveEntry>, List<MoveItem>> source)
      throws IOException {
    Map<String, String> unwritten = new HashMap<>();
    batch.forEach(entry -> unwritten.put(entry.key(), Integer.toString(parts++)));
    for (List<MoveEntry> page : Pages.of(batch)) {
      for (MoveItem item : source.apply(page)) {
        put(zip, unwritten.remove(item.entry().key()), item);
      }
    }
    if (!unwritten.isEmpty()) {
      throw new IOException("the services did not return " + unwritten.keySet().iterator().next());
    }
  }

  private void put(ZipOutputStream zip, String part, Object value) throws IOException {
    zip.putNextEntry(new ZipEntry(part));
    try (OutputStream plain = cipher.encrypt(part, zip)) {
      Mapper.json().writeValue(new UnclosedStream(plain), value);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  /**
   * Checks the stored copy of what was last written, and closes the stream. It decrypts and parses
   * each entry. Only the checksum covers the index, since GCM would decrypt all of that in memory.
   *
   * @return the file's SHA-256
   */
  public String verify(InputStream stored) throws IOException {
    MessageDigest digest = sha256();
    int found = 0;
    try (InputStream file = new BufferedInputStream(new DigestInputStream(stored, digest), BUFFER);
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
        if (part.getName().equals(INSTALLATION)) {
          Mapper.json()
              .readValue(cipher.decrypt(INSTALLATION, zip.readAllBytes()), InstallationFiles.class);
        } else if (!part.getName().equals(SALT) && !part.getName().equals(INDEX)) {
          Mapper.json()
              .readValue(cipher.decrypt(part.getName(), zip.readAllBytes()), MoveItem.class);
          found++;
        }
      }
      file.transferTo(OutputStream.nullOutputStream());
    } catch (GeneralSecurityException
        | ZipException
        | EOFException
        | JsonProcessingException
        | IllegalArgumentException _) {
      // A parser's message may quote a secret.
      throw differs();
    }
    if (found != parts || !HexFormat.of().formatHex(digest.digest()).equals(checksum)) {
      throw differs();
    }
    return checksum;
  }

  /** The SHA-256 of a file, as {@link #verify} returns it. It closes the stream. */
  public static String checksum(InputStream stored) throws IOException {
    MessageDigest digest = sha256();
    try (InputStream file = new DigestInputStream(stored, digest)) {
      file.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static IOException differs() {
    return new IOException("the stored backup file differs from the data that was written to it");
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
