package io.clusterapi.gateway.http;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorities;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.HostAccess;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.host.HostClient;
import io.clusterapi.gateway.host.HostSettings;
import io.clusterapi.gateway.host.source.HostSources;
import io.clusterapi.gateway.installation.InstallationReader;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.tls.ServingCertificate;
import io.clusterapi.gateway.tls.ShownCertificates;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A gateway with TLS on a free loopback port, and services over in-memory stores behind it. */
final class GatewayServer implements AutoCloseable {
  private static final InternalTls NO_TLS = new InternalTls(key -> Optional.empty());

  private final Vertx vertx;
  private final HttpServer server;
  private final Map<Owner, ApiServer> services = new TreeMap<>();
  private final Path folder;
  final List<String> audited = new CopyOnWriteArrayList<>();
  final OwnerClient client;

  final Optional<HostAccess> hostAccess;

  private final Optional<HostSources> sources;

  /** Follows nothing until it is started. */
  final KnownNamespaces namespaces;

  GatewayServer(Path folder, List<Owner> owners) {
    this(folder, owners, Optional.empty());
  }

  GatewayServer(Path folder, List<Owner> owners, Optional<OidcSettings> issuer) {
    this(folder, owners, issuer, Optional.empty());
  }

  /**
   * @param host the cluster whose API server passes on requests
   */
  GatewayServer(
      Path folder, List<Owner> owners, Optional<OidcSettings> issuer, Optional<HostSettings> host) {
    this.folder = folder;
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2).setWorkerPoolSize(2));
    TestCertificates certificates = new TestCertificates(folder);
    certificates.issue("server", "CN=gateway");
    certificates.issue("admin", "CN=admin,O=capi:admins");
    write(
        "tokens.csv",
        """
        viewer-token-0001,vera,7,"viewers"
        editing-token-001,edith,8,"editors"
        admin-token-00001,root,9,"capi:admins"
        flux-token-000001,system:serviceaccount:flux-system:kustomize-controller,10,""
        """);
    write(
        "roles.yaml",
        """
        grants:
        - groups: [viewers]
          namespaces: [default]
          role: view
        - groups: [editors, "oidc:viewers"]
          namespaces: [default]
          role: edit
        - users: ["system:serviceaccount:flux-system:kustomize-controller"]
          namespaces: [default]
          impersonate:
            serviceaccounts: [deployer]
            groups: [editors]
        - users: ["system:serviceaccount:default:deployer"]
          namespaces: [default]
          role: edit
        """);
    Map<Owner, String> urls = new TreeMap<>();
    for (Owner owner : owners) {
      ApiServer service = new ApiServer(Kinds.ownedBy(owner));
      services.put(owner, service);
      urls.put(owner, service.url());
    }
    Owners known = new Owners(urls);
    InternalToken token = InternalToken.of(ApiServer.TOKEN);
    client = new OwnerClient(vertx, NO_TLS, known, token);
    Authorities authorities = read(certificates.ca());
    Authentication authentication =
        Authentication.read(Optional.of(folder.resolve("tokens.csv").toString()))
            .withClients(() -> authorities);
    issuer.ifPresent(settings -> authentication.withIssuer(vertx, settings));
    Optional<HostClient> hostClient = host.map(settings -> new HostClient(vertx, settings));
    hostAccess = hostClient.map(cluster -> new HostAccess(vertx, cluster, HostGroups.NAMES));
    hostAccess.ifPresent(access -> authentication.withHost(access.identities()));
    hostAccess.ifPresent(HostAccess::start);
    Forwarding forwarding = new Forwarding(vertx, NO_TLS, known, token, Duration.ofMillis(500));
    List<Kind> served = Kinds.all().stream().filter(known::present).toList();
    namespaces = new KnownNamespaces(vertx, client, forwarding, known, Duration.ofMillis(200));
    sources =
        hostClient.map(
            cluster ->
                new HostSources(
                    vertx,
                    cluster,
                    client,
                    forwarding,
                    known,
                    Map.of(
                        Owner.provider("aws"),
                        "capa-system",
                        Owner.provider("vsphere"),
                        "capv-system"),
                    namespaces::isTerminating));
    sources.ifPresent(HostSources::start);
    hostClient.ifPresent(namespaces::followHost);
    Gateway gateway =
        new Gateway(
            new Gateway.Parts(
                new MoveSteps(known, client, Map.of()),
                vertx,
                authentication,
                new Authorization(
                    Roles.read(Optional.of(folder.resolve("roles.yaml").toString())),
                    hostAccess.map(HostAccess::rights)),
                known,
                forwarding,
                namespaces,
                client,
                new InstallationReader(vertx, served, "0.1.0", Clock.systemUTC()),
                new EventLists(client, forwarding, known, Clock.systemUTC()),
                (user, right, code) ->
                    audited.add(
                        user.name() + " " + right.verb() + " " + right.resource() + " " + code),
                sources.map(HostObjects.class::cast),
                2 * 1024 * 1024));
    Router router = Router.router(vertx);
    Gateway.PATHS.forEach(path -> router.route(path).handler(gateway::handle));
    server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setUseAlpn(true)
                    .setKeyCertOptions(
                        KeyCertOptions.wrap(
                            new ServingCertificate(
                                vertx, folder.resolve("server.crt"), folder.resolve("server.key"))))
                    .setClientAuth(ClientAuth.REQUEST)
                    .setTrustOptions(
                        TrustOptions.wrap(
                            new ShownCertificates(
                                () -> host.isPresent() ? List.of() : authorities.certificates()))))
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  ApiServer service(Owner owner) {
    return services.get(owner);
  }

  /** Writes to controlplane-svc as that does itself. */
  OwnerClient.Reply store(String method, String path, String body) {
    return client
        .send(
            Owner.CONTROLPLANE,
            HttpMethod.valueOf(method),
            path,
            body == null ? null : "application/json",
            body == null ? null : body.getBytes(StandardCharsets.UTF_8),
            "system:capi:service")
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  String url() {
    return "https://127.0.0.1:" + server.actualPort();
  }

  Path folder() {
    return folder;
  }

  /** A kubeconfig of the administrator, by client certificate. */
  Path kubeconfig() {
    return write(
        "admin.kubeconfig",
        """
        apiVersion: v1
        kind: Config
        clusters:
        - name: capi
          cluster: {server: "%s", certificate-authority: "%s"}
        users:
        - name: admin
          user: {client-certificate: "%s", client-key: "%s"}
        contexts:
        - name: capi
          context: {cluster: capi, user: admin}
        current-context: capi
        """
            .formatted(
                url(),
                folder.resolve("ca.crt"),
                folder.resolve("admin.crt"),
                folder.resolve("admin.key")));
  }

  private static Authorities read(Path file) {
    try {
      return Authorities.parse(Files.readString(file));
    } catch (IOException | CertificateException e) {
      throw new IllegalStateException(e);
    }
  }

  private Path write(String file, String text) {
    try {
      return Files.writeString(folder.resolve(file), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    hostAccess.ifPresent(HostAccess::stop);
    sources.ifPresent(HostSources::stop);
    namespaces.stop();
    services.values().forEach(ApiServer::close);
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  /** Runs until its input ends, for driving kubectl by hand. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    try (GatewayServer gateway =
        new GatewayServer(
            folder,
            List.of(Owner.CLUSTER, Owner.MACHINE, Owner.CONTROLPLANE, Owner.provider("aws")))) {
      gateway.services.forEach(
          (owner, service) -> System.out.println(Owners.key(owner) + "=" + service.url()));
      gateway.namespaces.start();
      System.out.println(gateway.kubeconfig() + " " + gateway.url());
      while (System.in.read() >= 0) {
        // waiting for the end of input
      }
    }
  }
}
