package io.clusterapi.controlplane.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.archive.BackupSource;
import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.archive.RemoteBackups;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.serving.MoveApi;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.MoveParticipant;
import io.vertx.core.http.HttpMethod;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgException;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Finds the services of this management plane, and takes the steps of a backup in them. */
@Singleton
class PlaneServices implements BackupJob.Plane {
  private static final Logger LOG = Logger.getLogger(PlaneServices.class);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(60);

  /** Every service with a store has this table. Any role may read the catalog. */
  private static final String SCHEMAS =
      "select schemaname::text from pg_tables where tablename = 'leadership'";

  private final MoveParticipant self;
  private final ServiceClient client;
  private final Pool pool;
  private final Config config;
  private final Optional<String> installationFiles;

  PlaneServices(
      MoveParticipant self,
      ServiceClient client,
      Pool pool,
      Config config,
      @ConfigProperty(name = "capi.installation.files") Optional<String> installationFiles) {
    this.self = self;
    this.client = client.waiting(STEP_TIMEOUT.toMillis());
    this.pool = pool;
    this.config = config;
    this.installationFiles = installationFiles;
  }

  @Override
  public String id() {
    return self.state("").store();
  }

  /** A local stack has the addresses of all providers, so the database tells which ever ran. */
  @Override
  public BackupSource source() {
    Set<String> schemas = new HashSet<>();
    pool.query(SCHEMAS)
        .execute()
        .await()
        .atMost(STEP_TIMEOUT)
        .forEach(row -> schemas.add(row.getString(0)));
    Map<Owner, BackupParticipant> services = new LinkedHashMap<>();
    services.put(Owner.CONTROLPLANE, self.backups());
    Stream.concat(
            ProviderCatalog.all().stream()
                .map(ProviderDescriptor::owner)
                .filter(owner -> mayHaveRun(owner, schemas))
                .filter(owner -> setting(ServiceClient.addressKey(owner)).isPresent()),
            Stream.of(Owner.MACHINE, Owner.CLUSTER))
        .forEach(owner -> services.put(owner, new RemoteBackups(new Steps(owner))));
    // A tenant's Cluster may name a provider that is not installed. That must not stop the backups.
    Map<Owner, Boolean> missing = new HashMap<>();
    return new BackupSource(
        self.state("").version(),
        ProviderCatalog.identityNamespaces(this::setting),
        services,
        owner ->
            !services.containsKey(owner)
                && missing.computeIfAbsent(
                    owner, _ -> mayHaveRows(owner, "resource", schemas) || answers(owner)),
        this::readInstallation);
  }

  /** Each backup reads the files again, since an operator replaces keys without a restart. */
  private Optional<InstallationFiles> readInstallation() {
    return installationFiles
        .map(files -> Stream.of(files.split(",")).map(Path::of).toList())
        .map(files -> InstallationFiles.read(files, LOG::warn));
  }

  /** A schema with a name of the operator's choice may belong to any provider. */
  private boolean mayHaveRun(Owner provider, Set<String> schemas) {
    Set<String> standard =
        Stream.concat(Owner.values().stream(), Stream.of(Owner.BRIDGE))
            .map(PlaneServices::schema)
            .collect(Collectors.toSet());
    return mayHaveRows(provider, "leadership where term > 0", schemas)
        || !standard.containsAll(schemas);
  }

  /** True also if this service's role may not read the other's tables. */
  private boolean mayHaveRows(Owner owner, String rows, Set<String> schemas) {
    return schemas.contains(schema(owner))
        && pool.query("select 1 from %s.%s limit 1".formatted(schema(owner), rows))
            .execute()
            .map(found -> found.size() > 0)
            .onFailure(PgException.class)
            .recoverWithItem(true)
            .await()
            .atMost(STEP_TIMEOUT);
  }

  private static String schema(Owner owner) {
    return owner.service().replace('-', '_');
  }

  private boolean answers(Owner owner) {
    try {
      new Steps(owner).take("state", Map.of("id", ""));
      return true;
    } catch (BackupFailure _) {
      return false;
    }
  }

  private Optional<String> setting(String key) {
    return config.getOptionalValue(key, String.class);
  }

  private final class Steps implements RemoteBackups.Transport {
    private final Owner owner;

    Steps(Owner owner) {
      this.owner = owner;
    }

    @Override
    public JsonNode take(String step, Map<String, Object> arguments) {
      ServiceClient.Reply reply = send(step, Mapper.toBytes(Mapper.valueToTree(arguments)));
      if (!reply.ok()) {
        throw failure(reply.body().path("message").asText("it returned HTTP " + reply.code()));
      }
      return reply.body().path("result");
    }

    private ServiceClient.Reply send(String step, byte[] body) {
      try {
        return client
            .send(
                owner,
                HttpMethod.POST,
                MoveApi.PATH + step,
                Map.of("Content-Type", "application/json"),
                body)
            .toCompletionStage()
            .toCompletableFuture()
            .get(STEP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw failure(PlainWords.of(e) + ". Check that it is running");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new BackupFailure("the service is stopping");
      }
    }

    private BackupFailure failure(String problem) {
      return new BackupFailure("cannot read from %s: %s".formatted(owner.service(), problem));
    }
  }
}
