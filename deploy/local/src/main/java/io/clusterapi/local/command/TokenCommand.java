package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.ManagementPki;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "token",
    description = "Prints an administrator bearer token, for example for /swagger-ui/.",
    mixinStandardHelpOptions = true)
final class TokenCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Override
  public Integer call() {
    if (!Files.exists(capi.state().apiTokens())) {
      throw new Failure(
          "There is no token yet: the management plane creates it when it starts.",
          "Start it: ./capi up --detach");
    }
    capi.terminal().line(ManagementPki.secret(capi.state().apiTokens()).split(",", 2)[0]);
    return 0;
  }
}
