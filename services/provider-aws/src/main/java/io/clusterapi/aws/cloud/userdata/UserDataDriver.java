package io.clusterapi.aws.cloud.userdata;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.aws.planning.SecretBackend;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.CloudResource;
import io.clusterapi.provider.driver.Collateral;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.secret.IgnitionData;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Stores bootstrap data in a {@link SecretBackend}, in as many secrets as it needs. Their names
 * contain the machine's UID.
 */
public final class UserDataDriver implements PartDriver {
  /** Separates the prefix from the number of secrets; cannot occur in a secret's name. */
  private static final char NUMBER = ':';

  private final AwsCalls calls;
  private final BootstrapData bootstrap;

  public UserDataDriver(AwsCalls calls, BootstrapData bootstrap) {
    this.calls = calls;
    this.bootstrap = bootstrap;
  }

  @Override
  public String kind() {
    return PartKinds.USER_DATA;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  // Finding some of the secrets does not prove that all exist, so writing them is always repeated.
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.parameters(Params.UserData.class).prefix()));
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.parameters(Params.UserData.class).prefix());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Params.UserData data = attempt.parameters(Params.UserData.class);
    // Ignition cannot read these secrets, so its config is not stored here.
    return bootstrap
        .read(data.namespace(), data.secret())
        .flatMap(bytes ->
            IgnitionData.version(bytes)
                .map(version ->
                    PartOutcome.ready(
                        written(attempt, id, 0), Map.of(IgnitionObjectDriver.VERSION, version)))
                .map(outcome -> Uni.createFrom().item(outcome))
                .orElseGet(() -> write(attempt, id, data, bytes)));
  }

  private Uni<PartOutcome> write(PartTry attempt, String id, Params.UserData data, byte[] content) {
    SecretBackend backend = SecretBackend.holding(id);
    return Uni.createFrom()
        .item(content)
        .map(bytes -> UserData.chunks(UserData.gzip(bytes), backend.chunkSize()))
        .flatMap(chunks -> {
          if (chunks.size() > backend.mostChunks()) {
            throw AwsFailures.exception(
                Category.INVALID,
                ("The bootstrap data is too large: it needs %d secrets, but the limit"
                        + " is %d: shorten the files in the bootstrap configuration")
                    .formatted(chunks.size(), backend.mostChunks()));
          }
          return Multi.createFrom()
              .iterable(IntStream.range(0, chunks.size()).boxed().toList())
              .onItem()
              .transformToUniAndMerge(i ->
                  store(backend)
                      .write(
                          attempt.account(),
                          backend.name(prefix(id), i),
                          chunks.get(i),
                          data.tags()))
              .onItem()
              .ignoreAsUni()
              .map(_ ->
                  PartOutcome.ready(
                      written(attempt, id, chunks.size()),
                      Map.of("chunks", Integer.toString(chunks.size()))));
        });
  }

  /** The common prefix of the secrets' names: the identifier without the number. */
  static String prefix(String id) {
    int end = id.indexOf(NUMBER);
    return end < 0 ? id : id.substring(0, end);
  }

  /**
   * The identifier with the number of secrets. The number is left out if an earlier try may have
   * written more of them.
   */
  private static String written(PartTry attempt, String id, int chunks) {
    boolean first = attempt.number() == 1 && !attempt.request().uncertain();
    boolean update = attempt.request().verb() == Verb.UPDATE;
    int before = secrets(id);
    return !first || update && before == SecretBackend.holding(id).mostChunks()
        ? prefix(id)
        : prefix(id) + NUMBER + (update ? Math.max(before, chunks) : chunks);
  }

  /** The highest possible number of secrets. */
  private static int secrets(String id) {
    int end = id.indexOf(NUMBER);
    return end < 0
        ? SecretBackend.holding(id).mostChunks()
        : Integer.parseInt(id.substring(end + 1));
  }

  /**
   * Deletes the secrets; every possible one when their number is not known. The machine may have
   * deleted them already.
   */
  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return Multi.createFrom()
        .iterable(names(id))
        .onItem()
        .transformToUniAndConcatenate(
            name -> store(SecretBackend.holding(id)).delete(attempt.account(), name))
        .onItem()
        .ignoreAsUni()
        .map(_ -> PartOutcome.gone());
  }

  @Override
  public Uni<Collateral> collateral(PartTry attempt, String id) {
    return Uni.createFrom()
        .item(
            Collateral.consistingOf(
                names(id).stream().map(name -> new CloudResource(kind(), name, "")).toList()));
  }

  private static List<String> names(String id) {
    return IntStream.range(0, secrets(id))
        .mapToObj(i -> SecretBackend.holding(id).name(prefix(id), i))
        .toList();
  }

  private ChunkStore store(SecretBackend backend) {
    return switch (backend) {
      case SECRETS_MANAGER -> new SecretsManagerChunks(calls);
      case PARAMETER_STORE -> new ParameterStoreChunks(calls);
    };
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }
}
