# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.host.helm-addons: Whether the host cluster forwards requests for the kinds of [Helm add-ons](../guide/addons.md#in-a-host-cluster) to the gateway. `clusterctl init --helm-addons` sets it.
  capi.gateway.tls.certificate:
    default: none, required
    meaning: PEM file with the management API's server certificate. It is reloaded when it is renewed.
  capi.gateway.tls.key:
    default: none, required
    meaning: PEM file with the private key for `capi.gateway.tls.certificate`.
  capi.gateway.loopback.certificate: PEM file with a second certificate, for clients that call `localhost` or `127.0.0.1`. `./capi` sets it.
  capi.gateway.loopback.key: PEM file with the private key for `capi.gateway.loopback.certificate`.
  capi.gateway.restore-port: The loopback port on which controlplane-svc serves etcd snapshots (`capi.restore.listen`). The gateway forwards requests under `/restores` to this port. `./capi` sets it.
  capi.external-url: '`https://HOST` or `https://HOST:PORT`, at which [other hosts](../guide/external-access.md) reach the API and the web UI. After a restore, it also identifies this management plane to [the one that it replaced](../guide/disaster-recovery.md#the-old-management-plane-returns). On Kubernetes, its only other use is as the default of `capi.page.url`.'
  capi.gateway.client-ca:
    default: none, required without a host cluster
    meaning: PEM file with the CA for client certificate authentication. A certificate's common name is the username, and its organizations are the groups.
  capi.gateway.tokens-file: 'File with static bearer tokens, one per line: `token,user,uid,"group1,group2"`.'
  capi.gateway.roles-file: File with the [authorization rules](authentication.md#the-roles-file). Without it, users outside `capi:admins` have only the permissions that RoleBindings grant.
  capi.gateway.readiness-includes-services: Whether the gateway reports that it is ready only while all services are ready. It is set automatically in an installation with several servers.
  capi.gateway.shutdown-timeout: How long the gateway waits for open requests after `capi.http.shutdown-delay`; the Kubernetes manifests set it.
  capi.gateway.check-references: Whether a user who writes an object needs permission to read the Secrets and ConfigMaps that it [references](authentication.md#references).
  capi.oidc.issuer: OpenID Connect (OIDC) issuer whose ID tokens are accepted as bearer tokens, in addition to the static tokens.
  capi.oidc.client-id:
    default: none, required with an issuer
    meaning: OIDC client ID, which must be one of a token's audiences.
  capi.oidc.cli-client-id:
    default: the web UI's client ID
    meaning: A public OIDC client for `clusterctl login`. Its ID tokens are accepted too.
  capi.oidc.cli-scopes:
    default: the web UI's scopes, and `offline_access` if the issuer offers it
    meaning: Scopes that `clusterctl login` requests.
  capi.oidc.cli-session-life: Maximum lifetime of a `clusterctl login` session, provided that the issuer keeps renewing the session.
  capi.oidc.jwks-url:
    default: from the issuer's discovery document
    meaning: URL of the issuer's signing keys (JWKS).
  capi.oidc.ca-file:
    default: the JDK's trust store
    meaning: PEM file with the issuer's CA certificate.
  capi.oidc.username-claim: Claim that contains the username.
  capi.oidc.username-prefix: Prefix for usernames, or `-` for no prefix.
  capi.oidc.groups-claim: Claim that contains the user's groups, as a list or a single value.
  capi.oidc.groups-prefix: Prefix for group names, or `-` for no prefix. Without a prefix, the issuer controls who is in `capi:admins`.
  capi.oidc.scopes: Scopes that the web UI requests at sign-in. Some issuers include the user's groups only if the scope `groups` is requested.
  capi.oidc.client-secret-file: File with the web UI's OIDC client secret. A public client needs none.
  capi.page.enabled: Whether the gateway serves the web UI and its [authentication endpoints](../guide/sign-in.md).
  capi.page.url:
    default: the address of each request
    meaning: URL of the web UI for links and the OIDC redirect, as `https://HOST` or `https://HOST:PORT`. Set it if a proxy changes the Host header.
  capi.page.session-life: Lifetime of a web UI session.
  capi.page.folder: Directory whose files override the built-in web UI, for development. They are read on every request.
  capi.manifests.retry-for: How long the gateway retries a manifest submitted through Kafka while the service that owns an object is not responding.
