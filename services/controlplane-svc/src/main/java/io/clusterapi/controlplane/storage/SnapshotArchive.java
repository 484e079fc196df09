package io.clusterapi.controlplane.storage;

import com.fasterxml.jackson.databind.DeserializationFeature;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The snapshots of one namespace in one store. A snapshot is two sealed files: {@code
 * NAMESPACE/CLUSTER/ID.db} and {@code ID.manifest}. The manifest is written last and deleted first,
 * so it proves that the snapshot is whole.
 *
 * <p>Every name begins with the namespace and is sealed into its file. So tenants stay apart even
 * if they share a folder and a key.
 */
public final class SnapshotArchive {
  private static final String DATA = ".db";
  private static final String MANIFEST = ".manifest";

  /** No cluster has this name. */
  private static final String TEMPORARY = "_temporary";

  private static final Pattern SEGMENT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
  private static final int LARGEST_MANIFEST = 1024 * 1024;

  /** Twice the most that etcd recommends. It ends a stream that would fill the store. */
  private static final long LARGEST_SNAPSHOT = 16L << 30;

  private final ObjectStore store;
  private final String namespace;
  private final SealKeys keys;

  /** The store answers, but refuses to write or to delete. */
  public static final class NotWritable extends IOException {
    private static final long serialVersionUID = 1L;

    NotWritable(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  public SnapshotArchive(ObjectStore store, String namespace, SealKeys keys) {
    this.store = store;
    this.namespace = namespace;
    this.keys = keys;
  }

  /**
   * Stores etcd's file, reads it back, and then writes the manifest. A failure leaves nothing, if
   * the store still answers.
   */
  public SnapshotManifest write(
      String cluster, String id, SnapshotManifest.Source source, InputStream plain)
      throws IOException {
    try {
      MeasuredStream measured = new MeasuredStream(plain, LARGEST_SNAPSHOT);
      seal(path(cluster, id), measured);
      SnapshotManifest manifest =
          new SnapshotManifest(cluster, id, source, measured.size(), measured.sha256());
      verify(manifest);
      seal(
          manifestPath(cluster, id),
          new ByteArrayInputStream(Mapper.json().writeValueAsBytes(manifest)));
      return manifest(cluster, id);
    } catch (IOException | RuntimeException e) {
      try {
        delete(cluster, id);
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  /**
   * @throws NoSuchFileException if the store has no such snapshot
   */
  public SnapshotManifest manifest(String cluster, String id) throws IOException {
    byte[] json = unseal(manifestPath(cluster, id));
    SnapshotManifest manifest;
    try {
      manifest =
          Mapper.json()
              .readerFor(SnapshotManifest.class)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(json);
    } catch (IOException _) {
      // The parser's message may quote a private key.
      throw SealException.damaged("the snapshot's manifest is malformed");
    }
    if (manifest == null || !cluster.equals(manifest.cluster()) || !id.equals(manifest.id())) {
      throw SealException.damaged("the manifest describes another snapshot");
    }
    return manifest;
  }

  /** Writes etcd's file to a stream, which stays open. The bytes count only if this returns. */
  public void read(SnapshotManifest manifest, OutputStream plain) throws IOException {
    MeasuredStream read = unseal(path(manifest.cluster(), manifest.id()), LARGEST_SNAPSHOT, plain);
    if (read.size() != manifest.sizeBytes() || !read.sha256().equals(manifest.sha256())) {
      throw SealException.damaged(
          "the stored file does not match the snapshot's recorded size and SHA-256 checksum");
    }
  }

  public void verify(SnapshotManifest manifest) throws IOException {
    read(manifest, OutputStream.nullOutputStream());
  }

  /** The ID of the key that sealed a snapshot. It reads only the first line of etcd's file. */
  public String keyId(String cluster, String id) throws IOException {
    return SealedFile.keyId(store.readStart(path(cluster, id), SealedFile.LONGEST_HEADER));
  }

  public boolean hasKey(String keyId) {
    return keys.ids().contains(keyId);
  }

  /** The sorted IDs of a cluster's snapshots. IDs begin with their time, so the newest is last. */
  public List<String> ids(String cluster) throws IOException {
    return store.list(folder(cluster)).stream()
        .filter(name -> name.endsWith(MANIFEST) && SEGMENT.matcher(name).matches())
        .map(name -> name.substring(0, name.length() - MANIFEST.length()))
        .toList();
  }

  /** The last of these IDs whose snapshot holds no alarm; the very last if all do. */
  public String newestRestorable(String cluster, List<String> ids) throws IOException {
    for (int i = ids.size() - 1; i >= 0; i--) {
      if (manifest(cluster, ids.get(i)).source().alarms().isEmpty()) {
        return ids.get(i);
      }
    }
    return ids.getLast();
  }

  public void delete(String cluster, String id) throws IOException {
    store.delete(manifestPath(cluster, id));
    store.delete(path(cluster, id));
  }

  /** The name of etcd's file in the store. */
  public String path(String cluster, String id) throws IOException {
    return folder(cluster) + segment(id) + DATA;
  }

  /** Fails unless the store answers, and lets this access key list. It changes nothing. */
  public void reach() throws IOException {
    store.list(temporaryFolder());
  }

  /**
   * Lists, writes, reads and deletes a small temporary object.
   *
   * @throws NotWritable if snapshots may still be readable
   */
  public void probe(String name) throws IOException {
    reach();
    try {
      seal(temporary(name), InputStream.nullInputStream());
    } catch (IOException e) {
      throw new NotWritable(e);
    }
    unseal(temporary(name));
    try {
      deleteTemporary(name);
    } catch (IOException e) {
      throw new NotWritable(e);
    }
  }

  /** Stores the content as it is: the caller encrypts it. */
  public void putTemporary(String name, ObjectStore.Content content) throws IOException {
    store.put(temporary(name), content);
  }

  public InputStream openTemporary(String name) throws IOException {
    return store.open(temporary(name));
  }

  /** Equal arguments give the same URL. A folder has none. */
  public Optional<URI> presignTemporary(String name, Instant signedAt, Duration life)
      throws IOException {
    return store.presign(temporary(name), signedAt, life);
  }

  public void deleteTemporary(String name) throws IOException {
    store.delete(temporary(name));
  }

  private void seal(String name, InputStream plain) throws IOException {
    store.put(name, out -> SealedFile.write(plain, name, keys, out));
  }

  private byte[] unseal(String name) throws IOException {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    unseal(name, LARGEST_MANIFEST, plain);
    return plain.toByteArray();
  }

  private MeasuredStream unseal(String name, long most, OutputStream out) throws IOException {
    try (InputStream sealed = store.open(name);
        InputStream plain = SealedFile.open(sealed, keys, name)) {
      MeasuredStream measured = new MeasuredStream(plain, most);
      measured.transferTo(out);
      return measured;
    }
  }

  private String manifestPath(String cluster, String id) throws IOException {
    return folder(cluster) + segment(id) + MANIFEST;
  }

  private String folder(String cluster) throws IOException {
    return segment(namespace) + "/" + segment(cluster) + "/";
  }

  private String temporary(String name) throws IOException {
    return temporaryFolder() + segment(name);
  }

  private String temporaryFolder() throws IOException {
    return segment(namespace) + "/" + TEMPORARY + "/";
  }

  /** An ID may come from a status that a user wrote. */
  private static String segment(String name) throws NoSuchFileException {
    if (name == null || !SEGMENT.matcher(name).matches()) {
      throw new NoSuchFileException("object with such a name");
    }
    return name;
  }
}
