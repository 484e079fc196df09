package io.clusterapi.local;

import static io.clusterapi.certificates.ManagementCertificates.base64;

import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.local.access.AccessSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** Renders the administrator's kubeconfigs. */
public final class AdminKubeconfig {
  private static final String FILE =
      """
      apiVersion: v1
      kind: Config
      clusters:
      %susers:
      - name: admin
        user:
      %scontexts:
      - name: admin@capi
        context:
          cluster: capi
          user: admin
      %scurrent-context: admin@capi
      """;

  private AdminKubeconfig() {}

  /** For this server. clusterctl finds the external URL in a second context, which has no user. */
  static String forLoopback(ManagementPki pki, int port, Optional<GatewayAccess> external)
      throws IOException {
    String context =
        """
        - name: admin@capi%s
          context:
            cluster: capi-external
        """
            .formatted(Kubeconfig.EXTERNAL_SUFFIX);
    return FILE.formatted(
        cluster(
                "capi",
                URI.create("https://127.0.0.1:" + port),
                Optional.of(Files.readString(pki.authorityCertificate())))
            + external
                .map(gateway -> cluster("capi-external", gateway.url(), gateway.clientCa()))
                .orElse(""),
        clientCertificate(pki),
        external.isPresent() ? context : "");
  }

  /** For another host. A client certificate does not pass a proxy that terminates TLS. */
  public static String forExternalUrl(Options options) throws IOException {
    if (options.access().externalUrl().isEmpty()) {
      throw new Failure(
          "No external URL is configured.",
          "Set %s, as docs/guide/external-access.md describes.".formatted(AccessSettings.URL));
    }
    GatewayAccess gateway = new GatewayAccess(options);
    return FILE.formatted(
        cluster("capi", gateway.url(), gateway.clientCa()),
        options.access().isBehindProxy()
            ? token(options)
            : clientCertificate(new ManagementPki(options.state())),
        "");
  }

  private static String cluster(String name, URI server, Optional<String> ca) {
    return """
    - name: %s
      cluster:
        server: %s
        %s
    """
        .formatted(
            name,
            server,
            ca.map(pem ->
                    "certificate-authority-data: "
                        + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)))
                .orElse(
                    "# Your system must trust the server's CA, since %s is not set."
                        .formatted(AccessSettings.CA_FILE)));
  }

  private static String clientCertificate(ManagementPki pki) throws IOException {
    return "    client-certificate-data: %s\n    client-key-data: %s\n"
        .formatted(base64(pki.adminCertificate()), base64(pki.adminKey()));
  }

  private static String token(Options options) throws IOException {
    Path file =
        Path.of(
            options
                .serviceSettings()
                .getOrDefault("capi.gateway.tokens-file", options.state().apiTokens().toString()));
    return Files.readAllLines(file).stream()
        .map(line -> line.strip().split("\\s*,\\s*"))
        .filter(
            fields -> fields.length > 1 && !fields[0].startsWith("#") && fields[1].equals("admin"))
        .map(fields -> "    token: " + TextNode.valueOf(fields[0]) + "\n")
        .findFirst()
        .orElseThrow(() ->
            new Failure(
                file
                    + " has no token for the user admin, and client certificates do"
                    + " not work through a proxy.",
                "Add a token for the user admin to the token file, or print a ServiceAccount's"
                    + " kubeconfig with clusterctl get account."));
  }
}
