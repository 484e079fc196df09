package io.clusterapi.cluster.operation;

import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.certificates.Tls;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.X509KeyManager;

/** The certificate that cluster-svc shows to extensions. Renewed files need no restart. */
final class ClientCertificate {
  static final String CERTIFICATE = "capi.extensions.client-certificate";
  static final String KEY = "capi.extensions.client-key";

  private ClientCertificate() {}

  static Supplier<Optional<X509KeyManager>> read(
      Optional<String> certificate, Optional<String> key) {
    if (certificate.isPresent() != key.isPresent()) {
      throw new ConfigurationException(
          "%s is not set. Set both %s and %s, or neither."
              .formatted(key.isEmpty() ? KEY : CERTIFICATE, CERTIFICATE, KEY));
    }
    if (certificate.isEmpty()) {
      return Optional::empty;
    }
    try {
      return new ReloadedFiles<>(
          CERTIFICATE,
          List.of(Path.of(certificate.get()), Path.of(key.get())),
          texts -> Optional.of((X509KeyManager) Tls.keyManagers(texts.get(0), texts.get(1))[0]));
    } catch (IllegalStateException e) {
      throw new ConfigurationException(e.getMessage());
    }
  }
}
