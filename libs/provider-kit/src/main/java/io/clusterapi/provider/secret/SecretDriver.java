package io.clusterapi.provider.secret;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartDriver.Uniqueness;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartOwner;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Secret that the provider generates for one of its objects, such as a kubeconfig. The driver
 * makes the values, so they pass through no plan. It never touches a Secret of another owner.
 */
public abstract class SecretDriver implements PartDriver {
  private static final String TYPE = "cluster.x-k8s.io/secret";

  private final SecretStore secrets;

  /**
   * @param values plain text by key
   * @param attributes of the part; no secrets
   */
  public record Contents(Map<String, String> values, Map<String, String> attributes) {
    @Override
    public String toString() {
      return "values of " + values.keySet();
    }
  }

  protected SecretDriver(SecretStore secrets) {
    this.secrets = secrets;
  }

  /** The Secret's name, which is also the identifier of the part. */
  protected abstract String name(PartTry attempt);

  protected abstract Uni<Contents> generate(PartTry attempt);

  /** Adds to new contents the user's edits of the stored Secret that must stay. */
  protected Contents keepEdits(Optional<Secret> stored, Contents generated) {
    return generated;
  }

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public final boolean writesOutside() {
    return false;
  }

  /** The name is known beforehand, and {@link #configure} writes the Secret if it is missing. */
  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public final Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(name(attempt));
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String name) {
    return classified(
        secrets
            .secret(attempt.owner().namespace(), name)
            .flatMap(found -> {
              if (found.isPresent() && !isOwn(found.get(), attempt.owner())) {
                throw OperationFailure.throttled(
                    "SecretExists",
                    "Secret %s exists and does not belong to %s %s: delete it, or choose another name"
                        .formatted(name, attempt.owner().kind(), attempt.owner().name()),
                    Duration.ofSeconds(10));
              }
              return generate(attempt)
                  .flatMap(contents ->
                      secrets
                          .write(build(attempt, name, found, keepEdits(found, contents)))
                          .map(written -> {
                            if (!written) {
                              throw OperationFailure.transientProblem(
                                  "Conflict",
                                  "Secret " + name + " was modified concurrently",
                                  null);
                            }
                            return PartOutcome.ready(name, contents.attributes());
                          }));
            }));
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String name) {
    String namespace = attempt.owner().namespace();
    return classified(
        secrets
            .secret(namespace, name)
            .flatMap(found ->
                found.filter(secret -> isOwn(secret, attempt.owner())).isPresent()
                    ? secrets.delete(namespace, name)
                    : Uni.createFrom().voidItem())
            .replaceWith(PartOutcome.gone()));
  }

  /** The name decides, since an owner from a backup has another UID. */
  private static boolean isOwn(Secret secret, PartOwner owner) {
    return secret.getMetadata().getOwnerReferences().stream()
        .anyMatch(one -> one.getKind().equals(owner.kind()) && one.getName().equals(owner.name()));
  }

  private static Secret build(
      PartTry attempt, String name, Optional<Secret> before, Contents contents) {
    PartOwner owner = attempt.owner();
    Map<String, String> data = new TreeMap<>(contents.values());
    data.replaceAll(
        (_, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    return before
        .map(SecretBuilder::new)
        .orElseGet(() -> new SecretBuilder().withType(TYPE))
        .editOrNewMetadata()
        .withNamespace(owner.namespace())
        .withName(name)
        .addToLabels(Groups.CLUSTER_NAME_LABEL, attempt.clusterKey().cluster())
        .withOwnerReferences(
            new OwnerReferenceBuilder()
                .withApiVersion(Kinds.findByArgument(owner.kind()).orElseThrow().apiVersion())
                .withKind(owner.kind())
                .withName(owner.name())
                .withUid(owner.uid())
                .withController(true)
                .build())
        .endMetadata()
        .withData(data)
        .build();
  }

  private static <T> Uni<T> classified(Uni<T> call) {
    return call.onFailure(ServiceClient.Failure.class)
        .transform(failure ->
            OperationFailure.throttled(
                "SecretUnavailable", failure.getMessage(), Duration.ofSeconds(1)));
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }
}
