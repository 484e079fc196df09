package io.clusterapi.local;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.certificates.Tls;
import java.io.IOException;
import java.nio.file.Files;
import javax.net.ssl.SSLContext;

/** TLS settings of the gateway's administrator, who trusts only the stack's own authority. */
public final class AdminTls {
  private AdminTls() {}

  /** A context with the administrator's certificate. */
  public static SSLContext context(ManagementPki pki) {
    try {
      return Tls.context(
          Files.readString(pki.authorityCertificate()),
          Files.readString(pki.adminCertificate()),
          Files.readString(pki.adminKey()));
    } catch (IOException | PkiException e) {
      throw new IllegalStateException(
          "Cannot read the administrator's certificate in " + pki.state().pki(), e);
    }
  }
}
