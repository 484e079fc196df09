package io.clusterapi.clusterctl.command.login;

import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code get sessions}. */
@Command(
    name = "sessions",
    description = "Lists a user's sessions, and the user's certificates for workload clusters.",
    footer = {"", "Example:", "  clusterctl get sessions dev@example.com"})
public final class GetSessions implements Runnable {
  private final Terminal terminal;

  @Mixin private UserSessions sessions;

  GetSessions(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    sessions.run(terminal, false);
  }
}
