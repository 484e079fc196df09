package io.clusterapi.local;

import io.clusterapi.certificates.Pem;
import io.clusterapi.local.access.AccessSettings;
import io.clusterapi.local.access.CertificateFiles;
import io.clusterapi.schemas.WrongSetting;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the launcher, other hosts and Prometheus reach a stack's gateway (ADR 0086). */
public record GatewayAccess(Options options) {
  public static final String RESTORE_PORT = "capi.local.restore.port";

  private static final String MONITORING_TOKEN = "capi.monitoring.token-file";
  private static final int DEFAULT_RESTORE_PORT = 18_090;

  /** The defaults of a service. The user's own settings override them. */
  Map<String, String> settings(Component service) {
    AccessSettings access = options.access();
    Map<String, String> keys = new TreeMap<>();
    if (access.secure() || (service == Component.GATEWAY && access.externalUrl().isPresent())) {
      keys.put(MONITORING_TOKEN, options.state().monitoringToken().toString());
    }
    if (service == Component.GATEWAY) {
      if (access.gatewayListensOutside()) {
        keys.put("capi.http.host", "0.0.0.0");
      }
      if (suppliedCertificate().filter(files -> !launcherAccepts(files)).isPresent()) {
        keys.put("capi.gateway.loopback.certificate", ownCertificate().certificate().toString());
        keys.put("capi.gateway.loopback.key", ownCertificate().key().toString());
      }
      restorePort().ifPresent(port -> keys.put("capi.gateway.restore-port", port.toString()));
    }
    if (service == Component.CONTROL_PLANE && restorePort().isPresent()) {
      keys.put(SnapshotDefaults.URL, url() + "/restores");
      keys.put("capi.restore.listen", "127.0.0.1:" + restorePort().get());
    }
    return keys;
  }

  /** The external URL, or else the loopback address. */
  public URI url() {
    return options
        .access()
        .externalUrl()
        .orElse(URI.create("https://127.0.0.1:" + options.ports().get(Component.GATEWAY)));
  }

  /**
   * Where controlplane-svc serves snapshots to the gateway; empty unless nodes use the external
   * URL.
   */
  public Optional<Integer> restorePort() {
    boolean ownAddress =
        Stream.of(SnapshotDefaults.URL, "capi.restore.listen")
            .anyMatch(key ->
                options.serviceSettings().containsKey(key)
                    || System.getenv().containsKey(LocalSettings.variable(key)));
    if (ownAddress || AccessSettings.isLoopback(url())) {
      return Optional.empty();
    }
    LauncherSettings launcher = options.launcher();
    int offset = launcher.find("capi.local.port-offset").map(Integer::parseInt).orElse(0);
    return Optional.of(
        launcher.find(RESTORE_PORT).map(Integer::parseInt).orElse(DEFAULT_RESTORE_PORT + offset));
  }

  /**
   * Checks the files that the user has supplied.
   *
   * @throws WrongSetting with the setting, the finding and the fix
   */
  public void checkCertificate(Instant now) {
    AccessSettings access = options.access();
    Optional<CertificateFiles> supplied = suppliedCertificate();
    supplied.ifPresent(CertificateFiles::checkPair);
    access
        .caFile()
        .ifPresent(file -> CertificateFiles.readCertificates(AccessSettings.CA_FILE, file));
    if (access.externalUrl().isEmpty() || access.isBehindProxy()) {
      return;
    }
    if (supplied.isPresent()) {
      supplied.get().checkFor(url(), access.caFile(), now);
    } else if (access.caFile().isPresent()) {
      throw new WrongSetting(
          ("%s is set, but has no effect while the gateway serves the certificate that it generated"
                  + " itself. Also set %s, or %s if a proxy terminates TLS.")
              .formatted(
                  AccessSettings.CA_FILE, CertificateFiles.CERTIFICATE, AccessSettings.PROXY));
    }
  }

  /** The CA for clients of {@link #url}, as PEM; empty if they must use their own trust store. */
  public Optional<String> clientCa() {
    AccessSettings access = options.access();
    if (access.caFile().isPresent()) {
      return Optional.of(
          encode(CertificateFiles.readCertificates(AccessSettings.CA_FILE, access.caFile().get())));
    }
    if (access.isBehindProxy()) {
      return Optional.empty();
    }
    return suppliedCertificate()
        .filter(files -> access.externalUrl().isPresent() && !files.isTrustedBy(ownCas()))
        .map(files -> files.root().map(Pem::encode))
        .orElseGet(() -> Optional.of(ownCa()));
  }

  /** The token for Prometheus; empty if the metrics are open. */
  public Optional<String> monitoringToken() {
    return file(MONITORING_TOKEN)
        .or(() ->
            Optional.ofNullable(settings(Component.GATEWAY).get(MONITORING_TOKEN)).map(Path::of))
        .flatMap(file -> ManagementPki.secret(file).lines().findFirst())
        .map(String::strip);
  }

  /** The files of {@code capi.gateway.tls.*}, if they differ from the stack's own. */
  Optional<CertificateFiles> suppliedCertificate() {
    CertificateFiles own = ownCertificate();
    return Optional.of(
            new CertificateFiles(
                file(CertificateFiles.CERTIFICATE).orElse(own.certificate()),
                file(CertificateFiles.KEY).orElse(own.key())))
        .filter(files -> !files.equals(own));
  }

  CertificateFiles ownCertificate() {
    ManagementPki pki = new ManagementPki(options.state());
    return new CertificateFiles(pki.gatewayCertificate(), pki.gatewayKey());
  }

  String ownCa() {
    return encode(ownCas());
  }

  /** Local clients of such a certificate may trust nothing else, so it also serves loopback. */
  private boolean launcherAccepts(CertificateFiles files) {
    return files.covers("127.0.0.1") && files.isTrustedBy(ownCas());
  }

  private List<X509Certificate> ownCas() {
    return CertificateFiles.readCertificates(
        "The management CA", new ManagementPki(options.state()).authorityCertificate());
  }

  /** Only a service can resolve a reference to another setting. */
  private Optional<Path> file(String key) {
    return Optional.ofNullable(options.serviceSettings().get(key))
        .filter(value -> !value.isBlank() && !value.contains("${"))
        .map(value -> Path.of(value.strip()).toAbsolutePath());
  }

  private static String encode(List<X509Certificate> certificates) {
    return certificates.stream().map(Pem::encode).collect(Collectors.joining());
  }
}
