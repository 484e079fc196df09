package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.DraftFile;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Clusters in one encrypted file: a ZIP with the salt, an index, and a numbered part for each
 * entry. No name of an object becomes a name of a file.
 */
final class Archive implements Store {
  private static final String FILE = "clusters.capi";

  /** Its name tells the version of the format. */
  private static final String SALT = "salt.v1";

  private static final String INDEX = "index";

  private final Path file;
  private final ArchiveCipher cipher;
  private final Index index;
  private final Map<String, String> parts = new HashMap<>();

  /**
   * @param id of the move that wrote the archive
   * @param backup null unless it holds a whole management plane
   */
  record Index(
      String id,
      String version,
      Map<Owner, String> identityNamespaces,
      MovePlan plan,
      OfPlane backup) {}

  /**
   * @param uncollected for each service, the deleted owners whose dependants it still had
   */
  record OfPlane(Instant takenAt, Map<Owner, List<DeletedObject>> uncollected) {}

  private Archive(Path file, ArchiveCipher cipher, Index index) {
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
          "Name a folder that clusterctl move --to-directory of this project wrote.");
    }
    Archive archive = openFile(file, passphrase);
    if (archive.backup().isPresent()) {
      throw new Failure(file + " holds a whole management plane.", "Use clusterctl restore.");
    }
    return archive;
  }

  /** Opens an archive of either sort and checks every part of it. */
  static Archive openFile(Path file, String passphrase) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ArchiveCipher cipher = new ArchiveCipher(passphrase, bytes(zip, SALT));
      Index index = Mapper.json().readValue(cipher.decrypt(INDEX, bytes(zip, INDEX)), Index.class);
      return new Archive(file, cipher, index).verified();
    } catch (GeneralSecurityException e) {
      throw new Failure(
          "The passphrase does not open " + file + ".",
          "Use the one that the archive was written with.");
    } catch (IOException | IllegalArgumentException e) {
      throw damaged(file);
    }
  }

  /** Writes an archive to the disk and reads it back. The file appears whole or not at all. */
  static void write(Path directory, String passphrase, String id, Store source, MovePlan plan) {
    writeFile(
        file(directory),
        passphrase,
        source,
        new Index(id, source.version(), source.identityNamespaces(), plan, null));
  }

  static void writeFile(Path file, String passphrase, Store source, Index index) {
    try (DraftFile draft = new DraftFile(file)) {
      byte[] salt = ArchiveCipher.random(16);
      Archive archive = new Archive(draft.path(), new ArchiveCipher(passphrase, salt), index);
      archive.fill(salt, source);
      archive.verified();
      draft.publish();
    } catch (IOException | GeneralSecurityException e) {
      Refusal.ifAny(
          List.of(
              "%s cannot be written: %s.\nName a folder that you may write to and that has room."
                  .formatted(file, e.getMessage())));
    }
  }

  private void fill(byte[] salt, Store source) throws IOException, GeneralSecurityException {
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      zip.setLevel(0);
      zip.putNextEntry(new ZipEntry(SALT));
      zip.write(salt);
      put(zip, INDEX, index);
      for (List<MoveEntry> page : Pages.of(plan().all())) {
        for (MoveItem item : source.read(page)) {
          put(zip, parts.get(item.entry().key()), item);
        }
      }
    }
  }

  private void put(ZipOutputStream zip, String part, Object value)
      throws IOException, GeneralSecurityException {
    zip.putNextEntry(new ZipEntry(part));
    zip.write(cipher.encrypt(part, Mapper.json().writeValueAsBytes(value)));
  }

  private Archive verified() {
    Pages.of(plan().all()).forEach(this::read);
    return this;
  }

  Optional<OfPlane> backup() {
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
    try (ZipFile zip = new ZipFile(file.toFile())) {
      List<MoveItem> items = new ArrayList<>();
      for (MoveEntry entry : page) {
        String part = parts.get(entry.key());
        items.add(Mapper.json().readValue(cipher.decrypt(part, bytes(zip, part)), MoveItem.class));
      }
      return items;
    } catch (IOException | GeneralSecurityException e) {
      throw damaged(file);
    }
  }

  private static byte[] bytes(ZipFile zip, String part) throws IOException {
    ZipEntry entry = zip.getEntry(part);
    if (entry == null) {
      throw new IOException("no part " + part);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      return in.readAllBytes();
    }
  }

  private static Failure damaged(Path file) {
    return new Failure(
        file + " is unreadable, damaged, or of a newer clusterctl.",
        "Check its permissions, or use another copy of it.");
  }
}
