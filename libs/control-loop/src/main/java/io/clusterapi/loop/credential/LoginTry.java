package io.clusterapi.loop.credential;

import java.time.Instant;
import java.util.UUID;

/**
 * A login of an account that was refused, or has no answer yet.
 *
 * @param id tells it from other logins at the same instant
 * @param mark 20 bits of the credential's digest: enough to tell an account's few passwords apart,
 *     and too little to confirm a guessed one
 */
public record LoginTry(String id, String mark, String tenant, Instant at, boolean refused) {
  static LoginTry begin(Credential credential, Instant now) {
    return new LoginTry(
        UUID.randomUUID().toString(), markOf(credential), credential.origin().tenant(), now, false);
  }

  static String markOf(Credential credential) {
    return credential.digest().substring(0, 5);
  }

  LoginTry refusedAt(Instant now) {
    return new LoginTry(id, mark, tenant, now, true);
  }
}
