package io.clusterapi.clusterctl.command.login;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.login.KubeconfigFile;
import io.clusterapi.clusterctl.login.LoginApi;
import io.clusterapi.clusterctl.login.SavedLogin;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code logout}. */
@Command(
    name = "logout",
    description = {
      "Ends the session that clusterctl login started.",
      "Also removes the session's token, certificates and kubeconfig contexts from this computer."
    })
public final class Logout implements Runnable {
  private final Terminal terminal;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "URL",
      description = "URL of the management plane. Default: that of the current context.")
  private String url;

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig to change. Default: $KUBECONFIG, ~/.kube/config.")
  private Path kubeconfig;

  Logout(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    KubeconfigFile file =
        KubeconfigFile.choose(Optional.ofNullable(kubeconfig), terminal.environment());
    Optional<String> named =
        Optional.ofNullable(url).map(Login::parseUrl).map(SavedLogin::contextFor);
    SavedLogin saved =
        file.findManagementContext(named)
            .flatMap(context -> SavedLogin.find(file, context))
            .orElseThrow(() ->
                new Failure(
                    "%s in %s was not created by clusterctl login."
                        .formatted(
                            named.map(name -> "The context " + name).orElse("The current context"),
                            file.path()),
                    "Specify the URL at which you logged in."));
    URI server = saved.server();
    try {
      saved.token().ifPresent(LoginApi.trusting(server, saved.authority())::end);
    } catch (Failure failure) {
      saved.delete();
      throw new Failure(
          "Your credentials were removed from this computer, but the session is still valid on the"
              + " management plane. "
              + failure.getMessage(),
          "If the token may have been copied, ask an administrator to run clusterctl revoke sessions.");
    }
    saved.delete();
    terminal.out().println("You are logged out of " + server + ".");
  }
}
