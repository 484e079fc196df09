package io.clusterapi.gateway.page.session;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A client that is registered at the issuer.
 *
 * @param secretFile empty for a public client
 * @param offline whether to add the scope {@code offline_access}, if the issuer offers it
 * @param settings the keys that configure it, for messages
 */
record OidcClient(
    String id, Optional<Path> secretFile, String scopes, boolean offline, String settings) {

  OidcClient withOffline() {
    return new OidcClient(id, secretFile, scopes, true, settings);
  }

  /** Reads the file each time, since the secret may be renewed. Blocks. */
  Optional<String> readSecret() {
    return secretFile.map(SignInSettings::readSecret);
  }
}
