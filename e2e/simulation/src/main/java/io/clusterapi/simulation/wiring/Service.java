package io.clusterapi.simulation.wiring;

import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.kafka.Log;
import io.clusterapi.simulation.kernel.VirtualProcess;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.smallrye.health.api.Wellness;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import jakarta.interceptor.Interceptor;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** One running service: its beans, and what Quarkus would give them. */
public final class Service {
  private final Config config;
  private final Channels channels;
  private final Beans beans;
  private final Vertx vertx = Vertx.vertx(options());

  @SuppressWarnings("deprecation") // Quarkus has this registry, too.
  private final PrometheusMeterRegistry metrics =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private record PoolInput(
      Vertx vertx, PoolOptions poolOptions, List<PgConnectOptions> pgConnectOptionsList)
      implements PgPoolCreator.Input {}

  private Service(Program program, String version, Log log, Faults faults) {
    Settings settings = new Settings(program, System.getenv(), version);
    config = settings.config();
    channels = new Channels(log, faults, config);
    beans =
        new Beans(
            program.classes(),
            parameter -> settings.resolve(parameter).or(() -> channels.resolve(parameter)));
    beans.provide(Config.class, "", () -> config);
    beans.provide(Vertx.class, "", () -> vertx);
    beans.provide(MeterRegistry.class, "", () -> metrics);
    beans.provide(ChannelRegistry.class, "", channels::registry);
    // The client of a host cluster, which a simulation does not have.
    beans.provide(KubernetesClient.class, "", () -> Partial.unused(KubernetesClient.class));
    beans.provide(Map.class, "default-kafka-broker", Map::of);
    beans.provide(io.vertx.mutiny.sqlclient.Pool.class, "", this::createPool);
  }

  /** Starts a service in the calling thread's process, and returns when it answers. */
  public static void start(Program program, String version, Log log, Faults faults) {
    VirtualProcess.current()
        .own(Service.class, () -> new Service(program, version, log, faults))
        .start();
  }

  /** The service of the calling thread's process. */
  public static Service current() {
    return of(VirtualProcess.current());
  }

  public static Service of(VirtualProcess process) {
    return process.own(
        Service.class,
        () -> {
          throw new IllegalStateException("this process is no service");
        });
  }

  public Config config() {
    return config;
  }

  public <T> T bean(Class<T> type) {
    return beans.get(type);
  }

  public Channels channels() {
    return channels;
  }

  /** Lets the beans end their work, as at SIGTERM. */
  public void stop() {
    beans.fire(ShutdownEvent.class, new ShutdownEvent());
  }

  Vertx vertx() {
    return vertx;
  }

  Pool pool() {
    return beans.get(io.vertx.mutiny.sqlclient.Pool.class).getDelegate();
  }

  private void start() {
    // The channels connect between these two groups of observers.
    int connect = Interceptor.Priority.LIBRARY_BEFORE;
    beans.fire(StartupEvent.class, new StartupEvent(), Integer.MIN_VALUE, connect);
    channels.connect(beans, vertx);
    beans.makeEagerBeans();
    Router router = Router.router(vertx);
    beans.fire(Router.class, router);
    beans.fire(StartupEvent.class, new StartupEvent(), connect + 1, Integer.MAX_VALUE);
    router.get("/q/metrics").handler(request -> request.end(metrics.scrape()));
    router.get("/q/health").handler(request -> request.reroute("/q/health/ready"));
    router
        .get("/q/health/ready")
        .handler(request -> request.response().setStatusCode(isReady() ? 200 : 503).end());
    router.get("/q/health/well").handler(this::answerWellness);
    vertx
        .createHttpServer(serverOptions())
        .requestHandler(router)
        .listen()
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  private boolean isReady() {
    return check(Readiness.class).stream().allMatch(Service::isUp);
  }

  /** Answers in the format of MicroProfile Health. */
  private void answerWellness(RoutingContext request) {
    List<HealthCheckResponse> answers = check(Wellness.class);
    JsonArray checks = new JsonArray();
    answers.forEach(answer ->
        checks.add(
            JsonObject.of("name", answer.getName(), "status", answer.getStatus().name())
                .put("data", new JsonObject(answer.getData().orElse(Map.of())))));
    boolean up = answers.stream().allMatch(Service::isUp);
    request
        .response()
        .setStatusCode(up ? 200 : 503)
        .end(JsonObject.of("status", up ? "UP" : "DOWN", "checks", checks).encode());
  }

  private List<HealthCheckResponse> check(Class<? extends Annotation> group) {
    return beans.all(HealthCheck.class).stream()
        .filter(check -> check.getClass().isAnnotationPresent(group))
        .map(HealthCheck::call)
        .toList();
  }

  private static boolean isUp(HealthCheckResponse answer) {
    return answer.getStatus() == HealthCheckResponse.Status.UP;
  }

  private HttpServerOptions serverOptions() {
    HttpServerOptions options =
        new HttpServerOptions()
            .setHost(config.getValue("quarkus.http.host", String.class))
            .setPort(config.getValue("capi.http.port", Integer.class));
    List<HttpServerOptionsCustomizer> customizers = beans.all(HttpServerOptionsCustomizer.class);
    if (config.getOptionalValue("quarkus.http.ssl-port", String.class).isPresent()) {
      options.setSsl(true).setUseAlpn(true).setClientAuth(ClientAuth.REQUEST);
      customizers.forEach(customizer -> customizer.customizeHttpsServer(options));
    } else {
      customizers.forEach(customizer -> customizer.customizeHttpServer(options));
    }
    return options;
  }

  private io.vertx.mutiny.sqlclient.Pool createPool() {
    PoolOptions size =
        new PoolOptions()
            .setMaxSize(config.getValue("quarkus.datasource.reactive.max-size", Integer.class));
    PgConnectOptions connection = new PgConnectOptions().setCachePreparedStatements(true);
    return io.vertx.mutiny.sqlclient.Pool.newInstance(
        beans.get(PgPoolCreator.class).create(new PoolInput(vertx, size, List.of(connection))));
  }

  private static VertxOptions options() {
    return new VertxOptions()
        .setEventLoopPoolSize(1)
        .setBlockedThreadCheckInterval(TimeUnit.DAYS.toMillis(1))
        .setFileSystemOptions(
            new FileSystemOptions()
                .setFileCachingEnabled(false)
                .setClassPathResolvingEnabled(false));
  }
}
