package io.clusterapi.postgres;

import java.net.UnknownHostException;
import java.sql.SQLException;

/** Explains a failed connection: by the setting that causes it, or as an outage. */
public final class DatabaseRefusal {
  private DatabaseRefusal() {}

  /** Whether waiting may help. */
  public static boolean isOutage(SQLException failure, DatabaseSettings settings) {
    return wrongSetting(failure, settings) == null;
  }

  /** A message that names the server, and the setting if one is wrong. */
  public static String describe(SQLException failure, DatabaseSettings settings) {
    String sentence = wrongSetting(failure, settings);
    String server = "PostgreSQL at %s: ".formatted(settings.address());
    if (sentence != null) {
      return server + sentence;
    }
    return server
        + (String.valueOf(failure.getSQLState()).startsWith("08")
            ? "it does not answer (%s)".formatted(innermost(failure))
            : innermost(failure).lines().findFirst().orElse("").replaceFirst("^[A-Z]+: ", ""));
  }

  /**
   * Null when no setting needs to be wrong. The driver gives all TLS failures the same states, so
   * its words choose the advice.
   */
  private static String wrongSetting(SQLException failure, DatabaseSettings settings) {
    String said = innermost(failure);
    String state = String.valueOf(failure.getSQLState());
    if (failure.getCause() instanceof UnknownHostException) {
      // The name of a Kubernetes Service may not exist yet.
      return null;
    }
    if (said.contains("certification path") || said.contains("PKIX")) {
      return "the server's certificate is not signed by a trusted CA."
          + " Set capi.postgres.tls.ca to the PEM file with the CA certificate. To encrypt without"
          + " verifying the server, set capi.postgres.tls.mode to require, and set no CA.";
    }
    if (said.contains("could not be verified by hostnameverifier") || said.contains("hostname")) {
      return "the server's certificate does not match the host name."
          + " Use one of the certificate's names in capi.postgres.url, or set capi.postgres.tls.mode"
          + " to verify-ca.";
    }
    if (said.contains("does not support SSL")) {
      return ("the server does not support TLS, which capi.postgres.tls.mode=%s requires."
              + " Enable TLS on the server, and set capi.postgres.tls.ca if its CA is private."
              + " To send the password and the data unencrypted, set capi.postgres.tls.mode to disable.")
          .formatted(settings.mode().text());
    }
    if (said.contains("valid client certificate") || said.contains("fatal alert")) {
      return settings.certificate() == null
          ? "the server requires a client certificate."
              + " Set capi.postgres.tls.certificate and capi.postgres.tls.key."
          : "the server rejects the client certificate in capi.postgres.tls.certificate (%s)."
              .formatted(said);
    }
    return switch (state) {
      case "28P01" ->
          ("the server rejects the password of user %s."
                  + " Check capi.postgres.username and capi.postgres.password-file or capi.postgres.password.")
              .formatted(settings.username());
      case "28000" ->
          ("the server denies access to user %s (%s)."
                  + " Check capi.postgres.username and capi.postgres.tls.mode, which is %s.")
              .formatted(settings.username(), said, settings.mode().text());
      case "3D000" ->
          "the server has no database with the name given in capi.postgres.url."
              + " Create the database, or change capi.postgres.url.";
      case "42704" ->
          "the server does not recognize a parameter in capi.postgres.url (%s). Remove the parameter."
              .formatted(said);
      // The server wants a login that this client cannot give.
      case "08004" -> said + " (capi.postgres.*)";
      // PgBouncer has this one state for a refused login and for a server that it cannot reach.
      case "08P01" ->
          said.contains("authentication") || said.contains("no such")
              ? said + " (capi.postgres.*)"
              : null;
      default -> SqlStates.isOutage(state) ? null : said + " (capi.postgres.*)";
    };
  }

  private static String innermost(Throwable failure) {
    Throwable last = failure;
    while (last.getCause() != null) {
      last = last.getCause();
    }
    return String.valueOf(last.getMessage());
  }
}
