package io.clusterapi.clusterctl.command.login;

import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code revoke sessions}. */
@Command(
    name = "sessions",
    description = {
      "Ends all sessions and sign-in links of a user.",
      "The user can sign in again unless the issuer prevents it. Certificates for workload clusters stay valid, and the command lists them."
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
