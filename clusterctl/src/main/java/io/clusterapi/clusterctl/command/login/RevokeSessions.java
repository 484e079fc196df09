package io.clusterapi.clusterctl.command.login;

import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code revoke sessions}. */
@Command(
    name = "sessions",
    description = {
      "Ends all sessions of a user, and invalidates the user's one-time sign-in links.",
      "The user can sign in again unless the OIDC issuer prevents it."
          + " The user's certificates for workload clusters are not revoked; the command lists them."
    },
    footer = {"", "Example:", "  clusterctl revoke sessions dev@example.com"})
final class RevokeSessions implements Runnable {
  private final Terminal terminal;

  @Mixin private UserSessions sessions;

  RevokeSessions(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    sessions.run(terminal, true);
  }
}
