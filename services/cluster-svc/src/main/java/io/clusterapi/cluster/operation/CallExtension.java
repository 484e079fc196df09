package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.cluster.planning.extension.ExtensionCall;
import io.clusterapi.cluster.planning.extension.ExtensionCall.Answer;
import io.clusterapi.cluster.planning.extension.ExtensionCall.Request;
import io.clusterapi.cluster.planning.extension.ExtensionRounds;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.topology.ClassCheck;
import io.clusterapi.topology.extension.Answers;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.ExtensionFailure;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.extension.Hook;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Makes one call of a runtime extension. A failed call is an answer too, with the time of the next
 * try, since all handlers of a hook are asked again together.
 */
@ApplicationScoped
class CallExtension implements OperationHandler {
  /** The calls of one extension that run at the same time. */
  static final int AT_ONCE = 8;

  /** Nothing reports that an extension was deployed anew with other handlers or variables. */
  private static final Duration REDISCOVERY = Duration.ofMinutes(10);

  /** The status of the class holds them. */
  private static final int MAX_VARIABLES_BYTES = 256 << 10;

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
  private static final Duration LONGEST_HOLD = Duration.ofDays(1);

  private final ResourceStore store;
  private final ServiceClient services;
  private final ExtensionClient client;
  private final TopologyThreads threads;
  private final Clock clock;

  CallExtension(
      ResourceStore store,
      ServiceClient services,
      ExtensionClient client,
      TopologyThreads threads,
      Clock clock) {
    this.threads = threads;
    this.store = store;
    this.services = services;
    this.client = client;
    this.clock = clock;
  }

  @Override
  public String type() {
    return ExtensionRounds.OPERATION;
  }

  @Override
  public int atOnce() {
    return AT_ONCE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = readRequest(attempt);
    ExtensionCall call = request.call();
    Duration pause =
        Duration.ofSeconds(
            Math.min(LONGEST_PAUSE.toSeconds(), 1L << Math.min(request.round(), 10)));
    return client
        .read(call.extension())
        .chain(extension ->
            switch (call.call().hook()) {
              case Discovery -> discover(extension);
              case DiscoverVariables -> discoverVariables(extension, call);
              default -> callHook(extension, call);
            })
        .onFailure(failure ->
            failure instanceof ExtensionFailure || failure instanceof ServiceClient.Failure)
        .recoverWithItem(failure -> new Answer(failure.getMessage(), "", after(pause), null))
        .map(answer -> OperationResult.of(Mapper.valueToTree(answer).toString()));
  }

  private Uni<Answer> discover(ExtensionConfig extension) {
    ObjectNode content = Mapper.json().createObjectNode();
    return readAuthority(extension)
        .invoke(authority ->
            authority.ifPresent(bundle -> {
              extension.getSpec().clientConfig.caBundle = bundle;
              content.put("caBundle", bundle);
            }))
        .chain(() -> client.discover(extension))
        .map(answer -> {
          content.set(
              "handlers",
              Mapper.json()
                  .valueToTree(Answers.readHandlers(answer, extension.getMetadata().getName())));
          return new Answer("", "", after(REDISCOVERY), content);
        });
  }

  /** The {@code caBundle} from the Secret that the annotation names. */
  private Uni<Optional<String>> readAuthority(ExtensionConfig extension) {
    Map<String, String> annotations = extension.getMetadata().getAnnotations();
    String secret = annotations == null ? null : annotations.get(ExtensionConfig.INJECT_CA);
    if (secret == null) {
      return Uni.createFrom().item(Optional.empty());
    }
    int slash = secret.indexOf('/');
    return services
        .secret(secret.substring(0, slash), secret.substring(slash + 1))
        .map(found ->
            Optional.of(
                keepCertificates(
                    found.map(Secret::getData).map(data -> data.get("ca.crt")).orElse(""),
                    secret)));
  }

  /** Anything else in the Secret, such as a key, stays there. */
  private static String keepCertificates(String base64, String secret) {
    try {
      String pem =
          Pem.certificates(
                  new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8))
              .stream()
              .map(Pem::encode)
              .collect(Collectors.joining());
      return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    } catch (PemException _) {
      throw new ExtensionFailure(
          "the Secret " + secret + " does not exist, or has no certificate in ca.crt");
    }
  }

  private Uni<Answer> discoverVariables(ExtensionConfig extension, ExtensionCall call) {
    return store
        .find(Kinds.of(ClusterClass.class), call.namespace(), call.name())
        .map(found ->
            found.stream()
                .flatMap(stored ->
                    ClassVariables.findDiscovering(
                        Mapper.fromTree(stored.object(), ClusterClass.class).getSpec())
                        .stream())
                .filter(patch -> patch.name.equals(call.patch()))
                .findFirst()
                .orElseThrow(() ->
                    new ExtensionFailure(
                        "the external patch that calls this extension no longer exists in the ClusterClass")))
        .chain(patch ->
            client.call(
                extension,
                call.handler(),
                Hook.DiscoverVariables,
                ExternalPatches.newRequest(Hook.DiscoverVariables, patch)))
        .invoke(answer -> {
          if (Mapper.toBytes(answer).length > MAX_VARIABLES_BYTES) {
            throw new ExtensionFailure(
                "the variable definitions in the extension's response are larger than "
                    + MAX_VARIABLES_BYTES
                    + " bytes");
          }
        })
        .chain(answer ->
            threads.run(
                call.namespace(), () -> ClassCheck.readDiscovered(answer.path("variables"))))
        .map(variables ->
            new Answer("", "", after(REDISCOVERY), Mapper.json().valueToTree(variables)));
  }

  private Uni<Answer> callHook(ExtensionConfig extension, ExtensionCall call) {
    Hook hook = call.call().hook();
    return store
        .find(Kinds.of(Cluster.class), call.namespace(), call.name())
        .map(found -> found.orElseThrow(() -> new ExtensionFailure("the Cluster no longer exists")))
        .chain(cluster ->
            client.call(extension, call.handler(), hook, call.call().toRequest(cluster.object())))
        .map(answer -> {
          long seconds =
              Math.min(answer.path("retryAfterSeconds").asLong(), LONGEST_HOLD.toSeconds());
          return seconds <= 0 || hook == Hook.AfterControlPlaneInitialized
              ? new Answer("", "", 0, null)
              : new Answer(
                  "",
                  "is blocking the Cluster" + Answers.describeMessage(answer),
                  after(Duration.ofSeconds(seconds)),
                  null);
        });
  }

  private long after(Duration pause) {
    return clock.instant().plus(pause).toEpochMilli();
  }

  private static Request readRequest(OperationTry attempt) {
    try {
      return Mapper.json().readValue(attempt.intent().request(), Request.class);
    } catch (JsonProcessingException _) {
      throw OperationFailure.terminal(
          "BadRequest", "internal error: the stored parameters of this operation cannot be parsed");
    }
  }
}
