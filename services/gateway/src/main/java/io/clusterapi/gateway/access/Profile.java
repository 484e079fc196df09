package io.clusterapi.gateway.access;

import java.util.Map;
import java.util.stream.Stream;

/**
 * How a person is shown. People can often edit these claims, so no permission depends on them.
 *
 * @param displayName empty if the credentials carry none
 * @param email by which an administrator can find the person; empty if there is none
 */
public record Profile(String displayName, String email) {
  public static final Profile NONE = new Profile("", "");

  private static final int MAX_LENGTH = 128;

  /** Prefers the email address, which is unique, unless the issuer calls it unverified. */
  static Profile of(Map<String, Object> claims) {
    String email = readText(claims, "email");
    boolean unverified = "false".equals(String.valueOf(claims.get("email_verified")));
    return new Profile(
        Stream.of(
                unverified ? "" : email,
                readText(claims, "name"),
                readText(claims, "preferred_username"),
                email)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse(""),
        email);
  }

  private static String readText(Map<String, Object> claims, String name) {
    return claims.get(name) instanceof String text
        ? text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ")
            .strip()
            .codePoints()
            .limit(MAX_LENGTH)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
        : "";
  }
}
