package io.clusterapi.gateway.page;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.api.Endpoint;
import io.clusterapi.gateway.messaging.AuditTrail;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.page.session.CommandLineSettings;
import io.clusterapi.gateway.page.session.SessionRoutes;
import io.clusterapi.gateway.page.session.SignInSettings;
import io.clusterapi.gateway.page.session.VisibleNamespaces;
import io.clusterapi.gateway.routing.OwnerClient;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.model.Owner;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Assembles the web page's files and its sign-in, and mounts them on the router. */
@Singleton
public class PageRoutes {
  private final Vertx vertx;
  private final OwnerClient client;
  private final KnownNamespaces namespaces;
  private final AuditTrail audit;
  private final boolean enabled;
  private final Optional<Path> folder;
  private final SignInSettings settings;

  PageRoutes(
      Vertx vertx,
      OwnerConnections connections,
      KnownNamespaces namespaces,
      AuditTrail audit,
      Config config,
      @ConfigProperty(name = "capi.page.enabled", defaultValue = "true") boolean enabled,
      @ConfigProperty(name = "capi.page.folder") Optional<String> folder,
      @ConfigProperty(name = "capi.page.url") Optional<String> url,
      @ConfigProperty(name = "capi.external-url") Optional<String> externalUrl,
      @ConfigProperty(name = "capi.page.session-life", defaultValue = "8H") Duration sessionLife,
      @ConfigProperty(name = "capi.oidc.scopes", defaultValue = "openid email profile")
          String scopes,
      @ConfigProperty(name = "capi.oidc.client-secret-file") Optional<String> clientSecretFile,
      @ConfigProperty(name = "capi.oidc.cli-scopes") Optional<String> cliScopes,
      @ConfigProperty(name = "capi.oidc.cli-session-life", defaultValue = "168H") Duration cliLife,
      @ConfigProperty(name = "capi.external-ca-file") Optional<String> externalCa,
      @ConfigProperty(name = "capi.external-proxy", defaultValue = "none") String proxy,
      @ConfigProperty(name = "capi.gateway.tls.certificate") Optional<String> certificate,
      @ConfigProperty(name = "capi.gateway.client-ca") Optional<String> ownCa) {
    this.vertx = vertx;
    this.client = connections.client();
    this.namespaces = namespaces;
    this.audit = audit;
    this.enabled = enabled;
    this.folder = folder.map(Path::of);
    this.settings =
        new SignInSettings(
            url.or(
                () -> externalUrl.map(text -> SignInSettings.parseUrl("capi.external-url", text))),
            sessionLife,
            OidcSettings.read(config),
            scopes,
            clientSecretFile.map(Path::of),
            new CommandLineSettings(
                cliScopes,
                cliLife,
                externalCa.map(Path::of),
                certificate.map(Path::of),
                ownCa.map(Path::of),
                !proxy.strip().equalsIgnoreCase("none")));
  }

  /**
   * Also makes the API accept sessions. The command line's login works without the page.
   *
   * @return the endpoint that lists and revokes a user's sessions
   */
  public Endpoint mount(Router router, Authentication authentication, Authorization authorization) {
    SessionRoutes sessions =
        new SessionRoutes(
            vertx,
            settings,
            authentication,
            new VisibleNamespaces(authorization, namespaces::names),
            (name, request) -> client.call(Owner.CLUSTER, name, request),
            audit,
            Clock.systemUTC());
    sessions.mountCommandLine(router);
    if (enabled) {
      sessions.mountPage(router);
      new PageFiles(vertx, folder).mount(router);
    }
    return sessions.administration(authorization);
  }
}
