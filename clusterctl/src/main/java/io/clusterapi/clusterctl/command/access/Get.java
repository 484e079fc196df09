package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.command.login.GetSessions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code get}. */
@Command(
    name = "get",
    description = "Prints kubeconfigs, certificate expiry dates, sessions and safety reports.",
    subcommands = {
      GetKubeconfig.class,
      GetAccess.class,
      GetAccount.class,
      GetSessions.class,
      GetCertificates.class,
      GetSafety.class
    },
    synopsisSubcommandLabel = "COMMAND")
public final class Get implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
