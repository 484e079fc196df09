# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Gateway:
  capi.host.helm-addons: 'Whether the host passes the kinds of [Helm add-ons](../guide/addons.md#in-a-host-cluster) on to the gateway. `clusterctl init --helm-addons` sets it.'
  capi.gateway.tls.certificate:
    default: none, required
    meaning: PEM file with the certificate of the management API; read again when it is renewed.
  capi.gateway.tls.key:
    default: none, required
    meaning: PEM file with the key of `capi.gateway.tls.certificate`.
  capi.gateway.loopback.certificate: PEM file with a second certificate, for clients that call `localhost` or `127.0.0.1`. `./capi` sets it.
  capi.gateway.loopback.key: PEM file with the key of `capi.gateway.loopback.certificate`.
  capi.gateway.restore-port: The loopback port of `capi.restore.listen`, which the gateway then serves below `/restores`. `./capi` sets it.
  capi.external-url: '`https://HOST` or `https://HOST:PORT`, at which [other hosts](../guide/external-access.md) reach the API and the web UI. On Kubernetes, it is only the default of `capi.page.url`.'
  capi.gateway.client-ca:
    default: none, required without a host cluster
    meaning: 'PEM file with the authority whose client certificates are users: common name is the user, organizations are the groups.'
  capi.gateway.tokens-file: 'Bearer tokens, a line each: `token,user,uid,"group1,group2"`.'
  capi.gateway.roles-file: 'Who may do what: see [API](../guide/api.md#authentication-and-authorization); without it, users outside `capi:admins` have only the rights of RoleBindings.'
  capi.gateway.shutdown-timeout: How long the gateway waits for open requests after `capi.http.shutdown-delay`; the Kubernetes manifests set it.
  capi.gateway.check-references: 'Whether a writer must be allowed to read the Secrets and ConfigMaps that the object names: see [API](../guide/api.md#references).'
  capi.oidc.issuer: OpenID Connect issuer whose ID tokens are accepted as bearer tokens, beside the tokens file.
  capi.oidc.client-id:
    default: none, required with an issuer
    meaning: A token must have this among its audiences.
  capi.oidc.jwks-url:
    default: of the issuer's discovery document
    meaning: Where the issuer's keys are.
  capi.oidc.ca-file:
    default: what the JDK trusts
    meaning: PEM file with the authority of the issuer's certificate.
  capi.oidc.username-claim: Claim that names the user.
  capi.oidc.username-prefix: Put in front of the name; `-` for nothing.
  capi.oidc.groups-claim: Claim with the groups, a list or one.
  capi.oidc.groups-prefix: Put in front of each group; `-` for nothing, and then the issuer decides who is in `capi:admins`.
  capi.oidc.scopes: Scopes that the page's sign-in asks for; some issuers send the groups only for the scope `groups`.
  capi.oidc.client-secret-file: File with the client's secret for the page's sign-in; a public client needs none.
  capi.page.enabled: Whether the gateway serves the web page and its [sign-in](../guide/sign-in.md).
  capi.page.url:
    default: the address of each request
    meaning: '`https://HOST` or `https://HOST:PORT` of the page, for links and the issuer''s redirect; set it if a proxy changes the Host header.'
  capi.page.session-life: How long a session of the page lasts.
  capi.page.folder: Folder whose files replace those of the page in the jar, read at each request; for work on the page.
  capi.manifests.retry-for: How long the gateway retries a submission while the owner of an object does not answer.
