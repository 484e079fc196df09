package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.azure.planning.Params;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret {@code <template>-azure-json}, from which upstream's templates read azure.json. A
 * Secret that somebody else made is used unchanged and outlives the cluster.
 */
final class CloudConfigDriver implements PartDriver {
  private static final String OWNER = "capi.clusterapi.io/owner-uid";

  private final Credentials credentials;
  private final Secrets secrets;
  private final ArmCalls calls;

  CloudConfigDriver(ArmCalls calls, Credentials credentials, Secrets secrets) {
    this.calls = calls;
    this.credentials = credentials;
    this.secrets = secrets;
  }

  @Override
  public String kind() {
    return PartKeys.CONFIG;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return read(attempt)
        .map(found -> {
          if (attempt.request().verb() == Verb.ENSURE) {
            found.ifPresent(secret -> mustBeReadable(attempt, secret));
          }
          return found.map(_ -> id(attempt));
        });
  }

  // The configuration of one cluster is useless to another. That cluster's deletion removes the
  // Secret, and then this cluster can create its own.
  private static void mustBeReadable(PartTry attempt, Secret secret) {
    String cluster = attempt.parameters(Params.CloudConfig.class).owner();
    Marks.label(secret, Marks.CLUSTER_NAME)
        .filter(other -> !other.equals(cluster))
        .ifPresent(other -> {
          throw AzureFailures.exception(
              Category.INVALID,
              "",
              ("Secret %s already belongs to cluster %s, and two clusters cannot share the machine"
                      + " template that the Secret is named after: give the machines of cluster %s their own template")
                  .formatted(id(attempt), other, cluster));
        });
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return wanted(attempt, "")
        .flatMap(secret -> classified(secrets.create(secret)))
        .map(made -> {
          if (!made) {
            throw AzureFailures.exception(
                Category.ALREADY_EXISTS, "", "Secret " + id(attempt) + " was just created");
          }
          return id(attempt);
        });
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    PartOutcome ready = PartOutcome.ready(id, Map.of());
    return read(attempt)
        .flatMap(found -> {
          if (found.isEmpty()) {
            throw AzureFailures.exception(
                Category.NOT_FOUND, "", "Secret " + id + " does not exist");
          }
          if (!ours(attempt, found.get())) {
            return Uni.createFrom().item(ready);
          }
          return wanted(attempt, passwordIn(found.get()))
              .flatMap(secret -> {
                if (secret.getData().equals(found.get().getData())) {
                  return Uni.createFrom().item(ready);
                }
                secret
                    .getMetadata()
                    .setResourceVersion(found.get().getMetadata().getResourceVersion());
                return classified(secrets.replace(secret)).replaceWith(ready);
              });
        });
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    Params.CloudConfig config = attempt.parameters(Params.CloudConfig.class);
    return read(attempt)
        .flatMap(found ->
            found.filter(secret -> ours(attempt, secret)).isEmpty()
                ? Uni.createFrom().voidItem()
                : classified(secrets.delete(config.namespace(), config.name())))
        .map(_ -> PartOutcome.gone());
  }

  /** Finds the copies of a password that has changed, once Azure takes the new one. */
  @Override
  public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return calls
        .logIn(account)
        .chain(() -> password(account))
        .flatMap(password ->
            Multi.createFrom()
                .iterable(parts)
                .onItem()
                .transformToUniAndConcatenate(part -> look(part, password))
                .collect()
                .asList());
  }

  /** A changed Secret causes an observation at once, so these only make up for a lost notice. */
  @Override
  public int intervalsPerObservation() {
    return 60;
  }

  /** Each part gets an answer, since a restored plane holds a cluster with an unchecked part. */
  private Uni<Sighting> look(PartWatchRequest part, String password) {
    return hasOtherPassword(part, password)
        .map(other ->
            other
                ? Sighting.drift(part.id(), Map.of(), "The identity has a new password")
                : Sighting.of(part.id(), Sighting.Presence.READY, Map.of()));
  }

  private Uni<Boolean> hasOtherPassword(PartWatchRequest part, String password) {
    String[] name = part.id().split("/", 2);
    return secrets
        .read(name[0], name[1])
        .map(found ->
            found
                .filter(secret -> Marks.annotation(secret, OWNER).equals(Optional.of(part.mark())))
                .map(CloudConfigDriver::passwordIn)
                .filter(copy -> !copy.isEmpty() && !copy.equals(password))
                .isPresent());
  }

  private static String passwordIn(Secret secret) {
    try {
      byte[] document = Base64.getDecoder().decode(secret.getData().getOrDefault("azure.json", ""));
      return Mapper.json().readTree(document).path("aadClientSecret").asText();
    } catch (IOException _) {
      // Somebody has edited the document, and the parser's message would quote it.
      return "";
    }
  }

  private static String id(PartTry attempt) {
    Params.CloudConfig config = attempt.parameters(Params.CloudConfig.class);
    return config.namespace() + "/" + config.name();
  }

  private static boolean ours(PartTry attempt, Secret secret) {
    return Marks.annotation(secret, OWNER).map(attempt.owner().mark()::equals).orElse(false);
  }

  private Uni<Optional<Secret>> read(PartTry attempt) {
    Params.CloudConfig config = attempt.parameters(Params.CloudConfig.class);
    return classified(secrets.read(config.namespace(), config.name()));
  }

  /**
   * @param copy the password that the Secret has already, for example from upstream
   */
  private Uni<Secret> wanted(PartTry attempt, String copy) {
    Params.CloudConfig config = attempt.parameters(Params.CloudConfig.class);
    if (config.config().path(CloudConfig.MANAGED_IDENTITY).asBoolean()) {
      return Uni.createFrom().item(secret(attempt, config, ""));
    }
    return password(attempt.account())
        .call(password ->
            password.isEmpty() || password.equals(copy)
                ? Uni.createFrom().voidItem()
                : requireLent(attempt, config.namespace()))
        .map(password -> secret(attempt, config, password));
  }

  /** The copy shows the password to a namespace, so a reader of the password must have named it. */
  private Uni<?> requireLent(PartTry attempt, String namespace) {
    String[] name = attempt.account().identity().split("/", 2);
    if (name[0].equals(namespace)) {
      return Uni.createFrom().voidItem();
    }
    return credentials
        .identity(name[0], name[1])
        .invoke(identity -> {
          var allowed = identity.getSpec().allowedNamespaces;
          if (allowed == null || allowed.list == null || !allowed.list.contains(namespace)) {
            throw OperationFailure.throttled(
                    CloudConfig.PASSWORD_NOT_LENT,
                    ("Secret %s must contain the password of AzureClusterIdentity %s, but the provider copies"
                            + " that password only to namespaces in the identity's spec.allowedNamespaces.list: have"
                            + " the namespace %s added to that list, give the machines a managed identity, or create"
                            + " that Secret yourself")
                        .formatted(id(attempt), attempt.account().identity(), namespace),
                    Duration.ofSeconds(30))
                .untilChangeOf(CredentialChanges.identity(name[1]));
          }
        });
  }

  /** Empty for an identity without one. */
  private Uni<String> password(Account account) {
    String[] identity = account.identity().split("/", 2);
    return credentials
        .identity(identity[0], identity[1])
        .flatMap(found ->
            found.getSpec().type.contains("ServicePrincipal")
                    && found.getSpec().clientSecret != null
                ? credentials.password(
                    found.getSpec().clientSecret.namespace == null
                        ? identity[0]
                        : found.getSpec().clientSecret.namespace,
                    found.getSpec().clientSecret.name)
                : Uni.createFrom().item(""));
  }

  private static Secret secret(PartTry attempt, Params.CloudConfig config, String password) {
    ObjectNode document = config.config().deepCopy();
    if (!password.isEmpty()) {
      document.put("aadClientSecret", password);
    }
    String data =
        Base64.getEncoder()
            .encodeToString(document.toPrettyString().getBytes(StandardCharsets.UTF_8));
    Secret secret = new Secret();
    secret.setApiVersion("v1");
    secret.setKind("Secret");
    secret.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(config.namespace())
            .withName(config.name())
            .addToLabels(Marks.CLUSTER_NAME, config.owner())
            .addToAnnotations(OWNER, attempt.owner().mark())
            .build());
    secret.setType("Opaque");
    // Older templates read the last key.
    secret.setData(
        Map.of(
            "control-plane-azure.json", data, "worker-node-azure.json", data, "azure.json", data));
    return secret;
  }

  private static <T> Uni<T> classified(Uni<T> call) {
    return call.onFailure(ServiceClient.Failure.class)
        .transform(failure ->
            OperationFailure.throttled(
                "SecretUnavailable", failure.getMessage(), Duration.ofSeconds(1)));
  }
}
