package io.clusterapi.clusterctl.move;

import static io.clusterapi.archive.ArchiveWriter.INDEX;
import static io.clusterapi.archive.ArchiveWriter.INSTALLATION;
import static io.clusterapi.archive.ArchiveWriter.SALT;

import com.fasterxml.jackson.core.type.TypeReference;
import io.clusterapi.archive.ArchiveCipher;
import io.clusterapi.archive.ArchiveIndex;
import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.archive.Pages;
import io.clusterapi.clusterctl.DraftFile;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Clusters in one encrypted file, in the format of {@link ArchiveWriter}. */
final class Archive implements Store {
  private static final String FILE = "clusters.capi";

  private final Path file;
  private final ArchiveCipher cipher;
  private final ArchiveIndex<MovePlan> index;
  private final Map<String, String> parts = new HashMap<>();

  /**
   * Opening it reads the names of all entries, so the pages share it. It closes itself when the
   * archive is collected.
   */
  private ZipFile zip;

  /** Writes an archive with the given writer. */
  interface Content {
    void write(ArchiveWriter writer, OutputStream out) throws IOException;
  }

  /** Creates the cipher for an archive's salt. */
  interface KeyDerivation {
    ArchiveCipher derive(byte[] salt) throws GeneralSecurityException;
  }

  private Archive(Path file, ArchiveCipher cipher, ArchiveIndex<MovePlan> index) {
    this.file = file;
    this.cipher = cipher;
    this.index = index;
    index.plan().all().forEach(entry -> parts.put(entry.key(), Integer.toString(parts.size())));
  }

  static Path file(Path directory) {
    return directory.toAbsolutePath().normalize().resolve(FILE);
  }

  /** Opens an archive and checks every part of it. */
  static Archive open(Path directory, String passphrase) {
    Path file = file(directory);
    if (!Files.exists(file)) {
      throw new Failure(
          "There is no archive " + file + ".",
          "Specify a directory written by clusterctl move --to-directory, using this clusterctl"
              + " rather than upstream's.");
    }
    Archive archive = openFile(file, passphrase);
    if (archive.backup().isPresent()) {
      throw new Failure(
          file + " is a backup of a whole management plane.", "Use clusterctl restore.");
    }
    return archive;
  }

  /** Opens an archive of either sort and checks every part of it. */
  static Archive openFile(Path file, String passphrase) {
    return openFile(file, salt -> new ArchiveCipher(passphrase, salt));
  }

  static Archive openFile(Path file, KeyDerivation derivation) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ArchiveCipher cipher = derivation.derive(bytes(zip, SALT));
      ArchiveIndex<MovePlan> index =
          Mapper.json()
              .readValue(cipher.decrypt(INDEX, bytes(zip, INDEX)), new TypeReference<>() {});
      if (!isComplete(index)) {
        throw damaged(file);
      }
      return new Archive(file, cipher, index).verified();
    } catch (GeneralSecurityException _) {
      throw new Failure(
          "The passphrase does not decrypt " + file + ".",
          "Use the passphrase that the archive was written with.");
    } catch (IOException | IllegalArgumentException _) {
      throw damaged(file);
    }
  }

  private static boolean isComplete(ArchiveIndex<MovePlan> index) {
    if (index == null || !hasAll(index.id(), index.plan())) {
      return false;
    }
    MovePlan plan = index.plan();
    return Stream.of(plan.namespaces(), plan.moved(), plan.copied(), plan.namespaceObjects())
            .allMatch(list -> list != null && hasAll(list.toArray()))
        && plan.all().stream().allMatch(Archive::isComplete);
  }

  private static boolean isComplete(MoveEntry entry) {
    return entry != null
        && hasAll(
            entry.service(),
            entry.type(),
            entry.kind(),
            entry.namespace(),
            entry.cluster(),
            entry.name());
  }

  private static boolean hasAll(Object... values) {
    return Stream.of(values).allMatch(Objects::nonNull);
  }

  /** Writes an archive to the disk and reads it back. The file appears whole or not at all. */
  static void write(Path directory, String passphrase, String id, Store source, MovePlan plan) {
    ArchiveIndex<MovePlan> index =
        new ArchiveIndex<>(id, source.version(), source.identityNamespaces(), plan, null);
    writeFile(
        file(directory),
        passphrase,
        (writer, out) -> writer.write(out, index, List.of(plan.all()), source::read));
  }

  static void writeFile(Path file, String passphrase, Content content) {
    try (DraftFile draft = new DraftFile(file)) {
      ArchiveWriter writer = new ArchiveWriter(passphrase);
      try (OutputStream out = Files.newOutputStream(draft.path())) {
        content.write(writer, out);
      }
      writer.verify(Files.newInputStream(draft.path()));
      draft.publish();
    } catch (IOException e) {
      Refusal.ifAny(
          List.of(
              "%s cannot be written: %s.\nSpecify a writable directory with enough free space."
                  .formatted(file, e.getMessage())));
    }
  }

  private Archive verified() {
    Pages.of(plan().all()).forEach(this::read);
    installation();
    return this;
  }

  /** Empty unless the archive was written on a server installation. */
  Optional<InstallationFiles> installation() {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      if (zip.getEntry(INSTALLATION) == null) {
        // The index does not list this part, so its damaged name shows only as an extra entry.
        if (zip.size() > plan().all().size() + List.of(SALT, INDEX).size()) {
          throw damaged(file);
        }
        return Optional.empty();
      }
      InstallationFiles files =
          Mapper.json()
              .readValue(
                  cipher.decrypt(INSTALLATION, bytes(zip, INSTALLATION)), InstallationFiles.class);
      if (files == null || files.contents() == null || files.contents().containsValue(null)) {
        throw damaged(file);
      }
      return Optional.of(files);
    } catch (IOException | GeneralSecurityException _) {
      throw damaged(file);
    }
  }

  Optional<ArchiveIndex.OfPlane> backup() {
    return Optional.ofNullable(index.backup());
  }

  MovePlan plan() {
    return index.plan();
  }

  @Override
  public String id() {
    return index.id();
  }

  @Override
  public String name() {
    return file.toString();
  }

  @Override
  public String version() {
    return index.version();
  }

  @Override
  public Map<Owner, String> identityNamespaces() {
    return index.identityNamespaces();
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> page) {
    try {
      if (zip == null) {
        zip = new ZipFile(file.toFile());
      }
      List<MoveItem> items = new ArrayList<>();
      for (MoveEntry entry : page) {
        String part = parts.get(entry.key());
        MoveItem item =
            Mapper.json().readValue(cipher.decrypt(part, bytes(zip, part)), MoveItem.class);
        if (item == null || !isComplete(item.entry())) {
          throw damaged(file);
        }
        items.add(item);
      }
      return items;
    } catch (IOException | GeneralSecurityException _) {
      throw damaged(file);
    }
  }

  private static byte[] bytes(ZipFile zip, String part) throws IOException {
    ZipEntry entry = zip.getEntry(part);
    if (entry == null) {
      throw new IOException("the archive has no entry " + part);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      // Encrypted data does not compress, so a larger entry is damaged and may exhaust the heap.
      long limit = Files.size(Path.of(zip.getName()));
      byte[] content = in.readNBytes((int) Math.min(limit, Integer.MAX_VALUE));
      if (in.read() >= 0) {
        throw new IOException(
            "the archive is damaged: its entry " + part + " is larger than the whole archive file");
      }
      return content;
    }
  }

  private static Failure damaged(Path file) {
    return new Failure(
        file + " is unreadable, damaged, or was written by a newer clusterctl.",
        "Check the file's permissions, or use another copy of the file.");
  }
}
