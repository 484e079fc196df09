package io.clusterapi.http.serving;

import io.clusterapi.http.HealthIndicators;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.ServiceInfo;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.leadership.LeaderAddress;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.RecordSizes;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.history.EventLog;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.move.MoveParticipant;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.Router;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Serves the kinds of the service this runs in. */
@ApplicationScoped
public class ResourceRoutes {
  /** To the leader, while this process waits for its turn. */
  private static final HttpClientOptions CONNECTIONS =
      new HttpClientOptions()
          .setConnectTimeout(2_000)
          .setKeepAliveTimeout(30)
          // Its address is that of a Pod, which no certificate names.
          .setVerifyHost(false);

  /** Each watch holds one. */
  private static final PoolOptions MOST_CONNECTIONS = new PoolOptions().setHttp1MaxSize(2_000);

  private final Vertx vertx;
  private final ResourceStore store;
  private final EventLog events;
  private final Leadership leadership;
  private final InternalTls tls;
  private final ServiceDefinition service;
  private final Optional<String> tokenFile;
  private final long maxBody;
  private final String version;
  private final Instance<ObjectRules> rules;
  private volatile OpenWatches watches = new OpenWatches();
  private volatile boolean stopping;

  /**
   * @param tokenFile {@code capi.internal.token-file}: the secret callers must show
   * @param maxBody {@code capi.http.max-body}: most bytes of a request body
   * @param version of the project
   * @param rules of services whose objects depend on each other; none for the others
   */
  @Inject
  public ResourceRoutes(
      Vertx vertx,
      ResourceStore store,
      EventLog events,
      Leadership leadership,
      InternalTls tls,
      ServiceDefinition service,
      @ConfigProperty(name = "capi.internal.token-file") Optional<String> tokenFile,
      @ConfigProperty(name = "capi.http.max-body", defaultValue = "2097152") long maxBody,
      @ConfigProperty(name = "quarkus.application.version") String version,
      Instance<ObjectRules> rules) {
    this.vertx = vertx;
    this.store = store;
    this.events = events;
    this.leadership = leadership;
    this.tls = tls;
    this.service = service;
    this.tokenFile = tokenFile;
    this.maxBody = maxBody;
    this.version = version;
    this.rules = rules;
  }

  /** Called at SIGTERM. The process serves on for {@code capi.http.shutdown-delay}. */
  void beginToStop(@Observes ShutdownDelayInitiatedEvent event, LeaderAddress leader) {
    stopping = true;
    watches.endAllBeforeShutdown(() -> leader.withdraw().subscribeAsCompletionStage());
  }

  void mount(
      @Observes Router router,
      MoveParticipant participant,
      LeaderAddress leader,
      Ownership ownership,
      DeletionGuard guard,
      HealthIndicators indicators,
      Instance<InternalCall> offered,
      Instance<ExtraResource> extras) {
    ServiceInfo.mount(router, service.name(), version);
    ResourceApi api =
        new ResourceApi(
            vertx,
            store,
            events,
            service.name(),
            Kinds.ownedBy(service.owner()),
            new PublishableRules(
                rules.isResolvable() ? rules.get() : new ModelRules(), new RecordSizes(service)),
            guard,
            InternalToken.read(tokenFile),
            maxBody,
            Clock.systemUTC(),
            leadership::outage);
    extras.forEach(api::add);
    watches = api.watches();
    MoveApi moves = new MoveApi(vertx, participant, InternalToken.read(tokenFile), maxBody);
    InternalCalls calls =
        new InternalCalls(offered.stream().toList(), InternalToken.read(tokenFile), maxBody);
    Handler<HttpServerRequest> own =
        request -> {
          if (request.path().startsWith(MoveApi.PATH)) {
            moves.handle(request);
          } else if (request.path().startsWith(InternalCall.PATH)) {
            calls.handle(request);
          } else {
            if (!request.method().equals(HttpMethod.GET)) {
              indicators
                  .delays()
                  .forEach(why ->
                      ResponseWriter.warn(
                          request.response(),
                          "%s is not healthy, so this change may be delayed. %s"
                              .formatted(service.name(), why)));
            }
            api.handle(request);
          }
        };
    Handler<HttpServerRequest> viaLeader =
        new LeaderForwarding(
                vertx,
                leadership,
                leader::find,
                watches,
                tls.client(vertx, CONNECTIONS, MOST_CONNECTIONS),
                own,
                LeaderForwarding.PATIENCE,
                LeaderForwarding.ANSWER)
            ::handle;
    Predicate<HttpServerRequest> needsLeader =
        request ->
            !ownership.isServing()
                || request.path().startsWith(MoveApi.PATH)
                || calls.needsLeader(request.path())
                || api.needsLeader(request);
    for (String path :
        new String[] {
          "/api/*",
          "/apis/*",
          "/openapi",
          "/openapi/v3/*",
          ResourceApi.NAMESPACES_PATH,
          MoveApi.PATH + "*",
          InternalCall.PATH + "*"
        }) {
      router
          .route(path)
          .handler(context -> {
            if (stopping && context.request().version() != HttpVersion.HTTP_2) {
              // A caller's pooled connections would still lead here when this process ends.
              context.response().putHeader("Connection", "close");
            }
            if (tls.admits(context.request())) {
              (needsLeader.test(context.request()) ? viaLeader : own).handle(context.request());
            } else {
              ResponseWriter.failure(
                  context.response(),
                  Representation.JSON,
                  ApiFailure.unknownService("capi.internal.tls.*"));
            }
          });
    }
  }
}
