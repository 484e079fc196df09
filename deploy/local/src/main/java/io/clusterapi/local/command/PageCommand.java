package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Mapper;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "page",
    description = "Prints a single-use sign-in link for the web UI, valid for 10 minutes.",
    mixinStandardHelpOptions = true)
final class PageCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Override
  public Integer call() {
    ApiClient api = ManagementApi.connect(capi);
    try {
      capi.terminal().line(createLink(api));
    } catch (Failure refused) {
      throw new Failure(
          "The gateway did not create a sign-in link. " + refused.getMessage(),
          "Check that capi.page.enabled is not false, and that cluster-svc is running:"
              + " ./capi status");
    }
    return 0;
  }

  /** Asks the gateway for a link that signs in the client's user. */
  static String createLink(ApiClient api) {
    return api.post(
            "/auth/links", Mapper.json().createObjectNode(), "create a sign-in link for the web UI")
        .path("url")
        .asText();
  }
}
