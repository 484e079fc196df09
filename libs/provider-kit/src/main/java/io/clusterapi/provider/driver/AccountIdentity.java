package io.clusterapi.provider.driver;

import io.clusterapi.loop.credential.Credential;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.planning.ChildNames;
import java.net.URI;

/**
 * Where credentials and an endpoint lead. Equal names mean that the same resources are visible.
 * Different names prove nothing: an endpoint may have moved.
 *
 * @param name for people and for the store, such as {@code AWS account 111122223333}; no secret
 * @param origin where the user keeps the credentials
 * @param lasting false for a name that only serves until the cloud tells the real one
 */
public record AccountIdentity(String name, Origin origin, boolean lasting) {
  private static final int DIGITS = 8;

  /** For a cloud in which each user may see other resources. A new password keeps the name. */
  public static AccountIdentity ofLogin(String place, Credential credential) {
    return new AccountIdentity(
        "%s (login %s)".formatted(place, credential.account().substring(0, DIGITS)),
        credential.origin(),
        true);
  }

  /** The words for an endpoint, without a user or password in it. */
  public static String at(URI endpoint) {
    return " at " + String.valueOf(endpoint.getRawAuthority()).replaceFirst(".*@", "");
  }

  /** The value by which a user accepts exactly this account. */
  String code() {
    return "account-" + ChildNames.token(name).substring(0, DIGITS);
  }
}
