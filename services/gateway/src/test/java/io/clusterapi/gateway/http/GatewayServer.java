package io.clusterapi.gateway.http;

import static io.clusterapi.embedded.test.Patience.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.ServingCertificate;
import io.clusterapi.gateway.access.AccountTokens;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorities;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.StoredRights;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.Host;
import io.clusterapi.gateway.events.EventLists;
import io.clusterapi.gateway.host.HostCluster;
import io.clusterapi.gateway.installation.InstallationReader;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.gateway.page.session.SessionRoutes;
import io.clusterapi.gateway.page.session.SignInSettings;
import io.clusterapi.gateway.page.session.VisibleNamespaces;
import io.clusterapi.gateway.plan.ClusterWaits;
import io.clusterapi.gateway.plan.Plans;
import io.clusterapi.gateway.plan.RolloutReports;
import io.clusterapi.gateway.plan.Upgrades;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.reference.ReferenceRights;
import io.clusterapi.gateway.reference.TopologyWriters;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.MoveSteps;
import io.clusterapi.gateway.routing.OwnerClient;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.routing.SocketWatch;
import io.clusterapi.gateway.tls.AnyClientCertificate;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.host.HostClientConfig;
import io.clusterapi.host.HostSettings;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.serving.ApiServer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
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
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A gateway with TLS on a free loopback port, and services over in-memory stores behind it. */
final class GatewayServer implements AutoCloseable {
  private static final InternalTls NO_TLS = new InternalTls(_ -> Optional.empty());

  private final Vertx vertx;
  private final HttpServer server;
  private final Router router;
  private final Gateway gateway;
  private final Authentication authentication;
  private final Authorization authorization;
  private final Map<Owner, ApiServer> services = new TreeMap<>();
  private final Path folder;
  final List<String> audited = new CopyOnWriteArrayList<>();
  final OwnerClient client;

  private final Optional<KubernetesClient> hostClient;
  private final Optional<HostCluster> hostCluster;
  final Writes writes;
  final Forwarding forwarding;

  /** Added to the clock by which outages are measured. */
  volatile Duration elapsed = Duration.ZERO;

  /** Watches nothing until it is started. */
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
    vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(2)
                .setWorkerPoolSize(2)
                .setAddressResolverOptions(
                    new AddressResolverOptions()
                        .setHostsValue(
                            Buffer.buffer("127.0.0.1 localhost gateway.capi-system.svc"))));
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
        - {users: [mover], namespaces: ["*"], role: admin}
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
    authentication =
        Authentication.read(Optional.of(folder.resolve("tokens.csv").toString()))
            .withClients(() -> authorities);
    issuer.ifPresent(settings -> authentication.withIssuer(vertx, settings));
    forwarding =
        new Forwarding(
            vertx,
            NO_TLS,
            known,
            token,
            Duration.ofMillis(500),
            Duration.ofSeconds(60),
            () -> System.nanoTime() + elapsed.toNanos());
    hostClient =
        host.map(settings ->
            new KubernetesClientBuilder()
                .withConfig(HostClientConfig.of(settings, "capi-gateway"))
                .withHttpClientFactory(new VertxHttpClientFactory(vertx))
                .build());
    hostCluster =
        hostClient.map(
            api -> new HostCluster(vertx, api, forwarding, known, new NamedSources(Map.of())));
    hostCluster.ifPresent(cluster -> authentication.withHost(cluster.users()));
    hostCluster.ifPresent(HostCluster::start);
    Host hostPart = hostCluster.map(Host.class::cast).orElse(Host.NONE);
    writes = new Writes(forwarding, hostPart);
    List<Kind> served = Kinds.all().stream().filter(known::present).toList();
    namespaces =
        new KnownNamespaces(
            vertx,
            client,
            forwarding,
            known,
            writes,
            hostCluster.map(HostCluster::namespaces).orElse(NamespaceSource.NONE),
            Duration.ofMillis(200));
    StoredRights stored =
        host.isPresent() || !owners.contains(Owner.CONTROLPLANE)
            ? StoredRights.none()
            : new StoredRights(_ -> readRights(), () -> System.nanoTime() + elapsed.toNanos());
    AccountTokens tokens =
        new AccountTokens(() -> List.of(ApiServer.TOKEN.repeat(2)), stored, Clock.systemUTC());
    authentication.withAccounts(tokens);
    authorization =
        new Authorization(
            Roles.read(Optional.of(folder.resolve("roles.yaml").toString())),
            stored,
            hostCluster.map(HostCluster::authorizer));
    gateway =
        new Gateway(
            new Gateway.Parts(
                new MoveSteps(known, client, Map.of()),
                vertx,
                authentication,
                authorization,
                tokens,
                List.of(
                    new ReferenceRights(authorization, new NamedSources(Map.of())),
                    new TopologyWriters(authorization)),
                known,
                forwarding,
                namespaces,
                writes,
                new InstallationReader(
                    vertx, served, "0.1.0", forwarding.openWatches(), Clock.systemUTC()),
                new EventLists(client, forwarding, known, Clock.systemUTC()),
                this::audit,
                hostPart,
                2 * 1024 * 1024));
    router = Router.router(vertx);
    new HeadResponses().mount(router);
    Gateway.PATHS.forEach(path -> router.route(path).handler(gateway::handle));
    server =
        vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setUseAlpn(true)
                    .addWebSocketSubProtocol(SocketWatch.PROTOCOL)
                    .setKeyCertOptions(
                        KeyCertOptions.wrap(
                            new ServingCertificate(
                                "capi.gateway.tls.certificate",
                                folder.resolve("server.crt"),
                                folder.resolve("server.key"))))
                    .setClientAuth(ClientAuth.REQUEST)
                    .setTrustOptions(
                        TrustOptions.wrap(
                            new AnyClientCertificate(
                                () -> host.isPresent() ? List.of() : authorities.certificates()))))
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  /**
   * @param forecasts stands for the planners of the owners
   */
  void serve(BiFunction<Owner, ObjectNode, Future<ObjectNode>> forecasts) {
    gateway.serve(
        new Plans(
            vertx,
            new Plans.Services(
                gateway::tryAsUser,
                forwarding,
                (owner, _, request) -> forecasts.apply(owner, request))));
  }

  /**
   * Serves rollouts, upgrades and waits.
   *
   * @param reads sees each read that they make as the user
   */
  void serveReports(Consumer<ApiCall> reads) {
    Plans.Services asUser =
        new Plans.Services(
            call -> {
              reads.accept(call);
              return gateway.tryAsUser(call);
            },
            forwarding,
            client::call);
    gateway.serve(new RolloutReports(vertx, asUser));
    gateway.serve(new Upgrades(vertx, asUser));
    gateway.serve(new ClusterWaits(vertx, asUser));
  }

  /** Stands for the call of controlplane-svc. Like that, it answers later. */
  private Future<ObjectNode> readRights() {
    return vertx.executeBlocking(
        () -> {
          ObjectNode answer = Mapper.json().createObjectNode();
          ObjectNode revisions = answer.putObject("revisions");
          for (Kind kind : AccessKinds.ALL) {
            ResourceQuery all = new ResourceQuery(kind, Optional.empty(), 0, Optional.empty());
            for (StoredResource found :
                service(kind.owner()).store().list(all).await().indefinitely().items()) {
              revisions.put(found.uid(), found.revision());
              answer.withObject("/objects").set(found.uid(), found.object());
            }
          }
          return answer;
        },
        false);
  }

  private void audit(User user, Right right, int code) {
    audited.add(user.name() + " " + right.verb() + " " + right.resource() + " " + code);
  }

  void mountSignIn(SignInSettings settings, InMemoryTickets table, Clock clock) {
    VisibleNamespaces visible = new VisibleNamespaces(authorization, namespaces::names);
    SessionRoutes sessions =
        new SessionRoutes(
            vertx, settings, authentication, visible, table::call, this::audit, clock);
    sessions.mountPage(router);
    sessions.mountCommandLine(router);
    gateway.serve(sessions.administration(authorization));
  }

  /** Waits until the gateway has read the settings of its host. */
  void awaitHost() {
    await().until(() -> hostCluster.orElseThrow().isReady());
  }

  ApiServer service(Owner owner) {
    return services.get(owner);
  }

  /** Writes to controlplane-svc as that does itself. */
  Answer store(String method, String path, String body) {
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
    hostCluster.ifPresent(HostCluster::stop);
    hostClient.ifPresent(KubernetesClient::close);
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
