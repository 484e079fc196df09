package io.clusterapi.provider.part;

import io.clusterapi.loop.credential.Logins;
import java.util.Optional;

/** How parts remember that the cloud refuses their credentials. */
public final class RefusedCredentials {
  /**
   * Holds the refusal that an observation got. It is no problem of the part: a machine that cannot
   * be observed still runs, and must stay ready.
   */
  static final String ATTRIBUTE = "credentialsRefused";

  private RefusedCredentials() {}

  /** The refusal that the last operation or observation of a part got. */
  public static Optional<String> find(PartState part) {
    return Logins.REFUSED.equals(part.reason())
        ? Optional.of(part.message())
        : Optional.ofNullable(part.attributes().get(ATTRIBUTE));
  }

  public static Optional<String> find(Parts parts) {
    return parts.parts().values().stream().flatMap(part -> find(part).stream()).findFirst();
  }
}
