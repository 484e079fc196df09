package io.clusterapi.gateway.page;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.messaging.AuditTrail;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.page.session.SignIn;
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
      @ConfigProperty(name = "capi.oidc.client-secret-file") Optional<String> clientSecretFile) {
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
            clientSecretFile.map(Path::of));
  }

  /** Also makes the API accept the page's sessions. Does nothing if the page is turned off. */
  public void mount(Router router, Authentication authentication, Authorization authorization) {
    if (!enabled) {
      return;
    }
    SignIn signIn =
        new SignIn(
            vertx,
            settings,
            authentication,
            new VisibleNamespaces(authorization, namespaces::names),
            request -> client.call(Owner.CLUSTER, "tickets", request),
            audit,
            Clock.systemUTC());
    authentication.withSessions(signIn.users());
    signIn.mount(router);
    new PageFiles(vertx, folder).mount(router);
  }
}
