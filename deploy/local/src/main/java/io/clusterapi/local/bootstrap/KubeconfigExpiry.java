package io.clusterapi.local.bootstrap;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;

/** Warns that the only kubeconfig of a new management cluster expires. */
final class KubeconfigExpiry {
  private KubeconfigExpiry() {}

  /** The date and the remedy; no lines for a kubeconfig without a readable client certificate. */
  static List<String> advice(Path kubeconfig, String namespace, String cluster) {
    LocalDate expiry;
    try {
      String data =
          new YAMLMapper()
              .readTree(kubeconfig.toFile())
              .at("/users/0/user/client-certificate-data")
              .asText();
      String pem = new String(Base64.getMimeDecoder().decode(data), StandardCharsets.US_ASCII);
      expiry = LocalDate.ofInstant(Pem.certificate(pem).getNotAfter().toInstant(), ZoneOffset.UTC);
    } catch (IOException | PkiException | IllegalArgumentException _) {
      return List.of();
    }
    return List.of(
        "This kubeconfig expires on %s. During the six months before that date, fetch the renewed kubeconfig:"
            .formatted(expiry),
        "  clusterctl get kubeconfig %s -n %s > renewed.kubeconfig".formatted(cluster, namespace));
  }
}
