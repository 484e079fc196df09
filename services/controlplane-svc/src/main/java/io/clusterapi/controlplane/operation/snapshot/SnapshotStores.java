package io.clusterapi.controlplane.operation.snapshot;

import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.sealed.SealException;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.snapshot.SnapshotReason;
import io.clusterapi.controlplane.planning.snapshot.SnapshotStoreController;
import io.clusterapi.controlplane.storage.AllowedEndpoints;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.KeyRefused;
import io.clusterapi.controlplane.storage.ObjectStore;
import io.clusterapi.controlplane.storage.S3Connection;
import io.clusterapi.controlplane.storage.S3Refusal;
import io.clusterapi.controlplane.storage.S3Requests;
import io.clusterapi.controlplane.storage.S3Store;
import io.clusterapi.controlplane.storage.SnapshotArchive;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.loop.operation.CallNotes;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.operations.SnapshotStoreSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Opens a namespace's SnapshotStores for operations. It reads their Secrets at each use, and keeps
 * nothing open between uses.
 */
@ApplicationScoped
public class SnapshotStores {
  private final ResourceStore resources;
  private final Vertx vertx;
  private final HttpClients outbound = OutboundSettings.current().forS3();
  private final Logins logins;
  private final Optional<String> root;
  private final AllowedEndpoints endpoints;
  private final Duration callTimeout;

  /** Blocking work with an open store. */
  public interface Use<T> {
    T apply(SnapshotArchive archive) throws IOException;
  }

  public SnapshotStores(
      ResourceStore resources,
      Vertx vertx,
      Logins logins,
      @ConfigProperty(name = "capi.snapshots.folder") Optional<String> root,
      @ConfigProperty(name = "capi.snapshots.endpoints", defaultValue = "*") List<String> endpoints,
      @ConfigProperty(name = "capi.snapshots.call-timeout", defaultValue = "60S")
          Duration callTimeout) {
    this.resources = resources;
    this.vertx = vertx;
    this.logins = logins;
    this.root = root;
    this.endpoints = new AllowedEndpoints(endpoints);
    this.callTimeout = callTimeout;
  }

  /** Does the work on a worker thread; see {@link Store#use}. */
  public <T> Uni<T> with(String namespace, String name, Use<T> use) {
    return find(namespace, name)
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(store -> store.use(use));
  }

  Uni<Store> find(String namespace, String name) {
    return resources
        .find(Kinds.of(SnapshotStore.class), namespace, name)
        .map(found ->
            found.orElseThrow(() ->
                failure(
                    SnapshotReason.StoreUnusable,
                    name,
                    "the SnapshotStore does not exist; create it")))
        .map(stored -> Mapper.fromTree(stored.object(), SnapshotStore.class).getSpec())
        .chain(spec ->
            resources
                .find(Kinds.of(Secret.class), namespace, SnapshotStoreController.secretNames(spec))
                .attachContext()
                .map(secrets ->
                    new Store(
                        namespace, name, spec, secrets.get(), CallNotes.in(secrets.context()))));
  }

  private static OperationFailure failure(SnapshotReason reason, String store, String problem) {
    String message = "SnapshotStore " + store + ": " + problem;
    return reason.isFinal()
        ? OperationFailure.terminal(reason.name(), message)
        : OperationFailure.transientProblem(reason.name(), message, null);
  }

  /** A SnapshotStore with its Secrets. */
  final class Store {
    private final String namespace;
    private final String name;
    private final SnapshotStoreSpec spec;
    private final Map<String, StoredResource> secrets;
    private final CallNotes notes;

    private Store(
        String namespace,
        String name,
        SnapshotStoreSpec spec,
        Map<String, StoredResource> secrets,
        CallNotes notes) {
      this.notes = notes;
      this.namespace = namespace;
      this.name = name;
      this.spec = spec;
      this.secrets = secrets;
    }

    /**
     * @throws OperationFailure terminal for a missing or damaged snapshot and a wrong key,
     *     transient for a fault of the store
     */
    <T> T use(Use<T> use) {
      SealKeys keys = keys();
      try (ObjectStore store = spec.s3 == null ? folder() : bucket()) {
        SnapshotArchive archive = new SnapshotArchive(store, namespace, keys);
        return spec.s3 == null ? use.apply(archive) : useWithKey(use, archive, notes);
      } catch (SealException e) {
        throw failure(
            e.isWrongKey() ? SnapshotReason.WrongKey : SnapshotReason.SnapshotDamaged,
            name,
            e.getMessage());
      } catch (NoSuchFileException e) {
        throw failure(SnapshotReason.SnapshotNotFound, name, "it has no " + e.getMessage());
      } catch (SnapshotArchive.NotWritable e) {
        S3Refusal.behind(e).ifPresent(notes::note);
        throw failure(SnapshotReason.StoreNotWritable, name, e.getMessage());
      } catch (IOException e) {
        S3Refusal.behind(e).ifPresent(notes::note);
        throw failure(SnapshotReason.StoreUnavailable, name, e.getMessage());
      }
    }

    private <T> T useWithKey(Use<T> use, SnapshotArchive archive, CallNotes notes)
        throws IOException {
      SnapshotStoreSpec.S3 s3 = spec.s3;
      // The region and the style of the address are signed too, so correcting them counts at once.
      Credential key =
          Credential.key(
              "The server of SnapshotStore " + name,
              s3.endpoint + " " + s3.region + " " + s3.pathStyle,
              entry("spec.s3", s3.secretName, "accessKeyID"),
              entry("spec.s3", s3.secretName, "secretAccessKey"),
              Origin.secret(namespace, s3.secretName));
      logins.requireDue(key);
      try {
        T result = use.apply(archive);
        logins.accepted(key);
        return result;
      } catch (IOException | RuntimeException e) {
        Optional<String> answer = KeyRefused.find(e);
        if (answer.isPresent()) {
          S3Refusal.behind(e).ifPresent(notes::note);
          throw logins.refused(key, answer.get());
        }
        throw e;
      }
    }

    private SealKeys keys() {
      try {
        return SealKeys.parse(entry("spec.encryption", spec.encryption.secretName, "keys"));
      } catch (SealException e) {
        throw unusable("in the Secret of spec.encryption.secretName, " + e.getMessage());
      }
    }

    private ObjectStore folder() {
      String below =
          root.orElseThrow(() ->
              unusable(
                  "spec.folder needs the setting capi.snapshots.folder; ask an"
                      + " administrator to set it, or use spec.s3"));
      return new FolderStore(Path.of(below, spec.folder.name));
    }

    private ObjectStore bucket() {
      SnapshotStoreSpec.S3 s3 = spec.s3;
      if (!endpoints.allows(s3.endpoint)) {
        throw unusable(
            "spec.s3.endpoint is not among the allowed endpoints in the setting"
                + " capi.snapshots.endpoints; ask an administrator to add it");
      }
      String id = entry("spec.s3", s3.secretName, "accessKeyID");
      // It goes into a header, and the HTTP client's refusal would quote it.
      if (!id.matches("[!-~]{1,256}")) {
        throw unusable(
            "accessKeyID in the Secret of spec.s3.secretName must be a single value without spaces");
      }
      S3Requests requests =
          new S3Requests(s3, id, entry("spec.s3", s3.secretName, "secretAccessKey"));
      try {
        return new S3Store(
            new S3Connection(
                vertx,
                outbound,
                Optional.ofNullable(s3.caBundle),
                address -> endpoints.allows(s3.endpoint, address),
                callTimeout),
            requests,
            Optional.ofNullable(s3.prefix));
      } catch (PemException _) {
        throw unusable("spec.s3.caBundle must contain PEM certificates");
      }
    }

    private String entry(String field, String secret, String key) {
      String subject = "Secret %s of %s.secretName".formatted(secret, field);
      if (!secrets.containsKey(secret)) {
        throw failure(
            SnapshotReason.WaitingForSecret, name, subject + " does not exist; create it");
      }
      return ClusterSecrets.value(Mapper.fromTree(secrets.get(secret).object(), Secret.class), key)
          .map(String::strip)
          .filter(value -> !value.isEmpty())
          .orElseThrow(() -> unusable(subject + " has no key " + key + "; add it"));
    }

    private OperationFailure unusable(String problem) {
      return failure(SnapshotReason.StoreUnusable, name, problem);
    }
  }
}
