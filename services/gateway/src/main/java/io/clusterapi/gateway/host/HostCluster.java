package io.clusterapi.gateway.host;

import io.clusterapi.gateway.access.HostAuthorizer;
import io.clusterapi.gateway.access.HostUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.host.access.HostIdentities;
import io.clusterapi.gateway.host.access.HostRights;
import io.clusterapi.gateway.host.admission.HostAdmission;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.namespace.HostNamespaces;
import io.clusterapi.gateway.host.source.HostSources;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;

/**
 * The gateway's view of its host cluster: users, definitions, namespaces, Secrets and admission.
 */
public final class HostCluster implements Host {
  private static final int RETRY_AFTER_SECONDS = 2;

  private final HostApi api;
  private final Owners owners;
  private final HostIdentities identities;
  private final HostRights rights;
  private final HostDefinitions definitions;
  private final HostNamespaces namespaces;
  private final HostSources sources;
  private final HostAdmission admission;

  public HostCluster(
      Vertx vertx,
      KubernetesClient client,
      Forwarding forwarding,
      Owners owners,
      NamedSources naming) {
    this.api = new HostApi(vertx, client);
    this.owners = owners;
    this.identities = new HostIdentities(api);
    this.rights = new HostRights(api);
    List<Kind> served =
        Kinds.all().stream()
            .filter(kind -> groups().contains(kind.group()) && owners.present(kind))
            .filter(kind -> !LeftVersions.ofProcess().contains(kind.apiVersion()))
            .toList();
    this.definitions = new HostDefinitions(vertx, api, new HostStandIns(vertx, api, served));
    this.namespaces = new HostNamespaces(vertx, api, forwarding, owners);
    this.sources = new HostSources(vertx, api, forwarding, owners, naming, namespaces);
    this.admission = new HostAdmission(vertx, api, namespaces, rights);
  }

  /** Starts all watches. */
  public void start() {
    identities.start();
    definitions.start();
    namespaces.start();
    sources.start();
    admission.start();
  }

  public void stop() {
    api.stop();
    namespaces.stop();
    sources.stop();
  }

  /** Whether the gateway knows enough of the host to answer its users. */
  public boolean isReady() {
    return identities.isReady() && definitions.isReady() && admission.isReady();
  }

  public HostUsers users() {
    return identities;
  }

  public HostAuthorizer authorizer() {
    return rights;
  }

  public NamespaceSource namespaces() {
    return namespaces;
  }

  @Override
  public Set<String> groups() {
    return HostGroups.NAMES;
  }

  @Override
  public List<String> checkGroupVersion(User user, ApiPath path) {
    return user.ofHost() ? definitions.check(path) : List.of();
  }

  @Override
  public boolean keeps(Kind kind) {
    return AccessKinds.contains(kind.kind());
  }

  @Override
  public void checkRequest(ApiCall call) {
    Kind kind = call.kind();
    if (keeps(kind)) {
      throw ApiFailure.of(
          404,
          "NotFound",
          "%s are managed by the host cluster: use its API server".formatted(kind.plural()));
    }
    boolean reads = call.method().equals("GET") || call.method().equals("HEAD");
    if (call.user().ofHost() && !owners.present(kind) && !(reads && call.path().collection())) {
      // The host's garbage collector would take a 404 for the loss of an owner.
      throw ApiFailure.of(
          503,
          "ServiceUnavailable",
          "no service for %s is configured (%s)"
              .formatted(kind.resourceName(), Owners.key(kind.owner())));
    }
    if (kind.group().equals(Groups.CORE) && !reads) {
      throw ApiFailure.methodNotAllowed(
          "%s are managed by the host cluster: change them there".formatted(kind.plural()));
    }
  }

  /**
   * The host deletes a namespace only after it has listed every kind in it. A service that is down
   * must not hold up namespaces that never had any of its objects.
   */
  @Override
  public boolean allowsEmptyAnswer(ApiCall call) {
    return call.path().collection()
        && (call.method().equals("GET") || call.method().equals("DELETE"))
        && namespaces.isDeleting(call.namespace())
        && !namespaces.mayHoldObjectsOf(call.namespace(), call.kind().owner());
  }

  @Override
  public List<WriteReview> reviews() {
    return List.of(admission);
  }

  @Override
  public boolean needsPreparation(ApiCall write) {
    return write.kind().kind().equals("Cluster") && write.mayCreate();
  }

  /**
   * A new Cluster uses the certificates that its user has created in the host, if there are any.
   */
  @Override
  public Future<Void> prepare(ApiCall write) {
    String name = write.path().collection() ? readName(write) : write.path().name();
    if (name.isEmpty() || write.namespace().isEmpty()) {
      return Future.succeededFuture();
    }
    return sources
        .copyCertificates(write.namespace(), name)
        .recover(failure ->
            Future.failedFuture(
                ApiFailure.unavailable(
                    RETRY_AFTER_SECONDS,
                    "cannot look for the cluster's certificates in the host cluster (%s); try again shortly"
                        .formatted(failure.getMessage()))));
  }

  private static String readName(ApiCall write) {
    try {
      return Bodies.object(write.body(), write.contentType()).at("/metadata/name").asText();
    } catch (ApiFailure | ManifestInvalid _) {
      // The owner of the kind refuses the body, with the reason.
      return "";
    }
  }
}
