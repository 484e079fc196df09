package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Training;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.ClusterWait;
import io.clusterapi.local.cluster.Recipe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "build",
    description =
        "Builds missing programs, and the class-data archives that speed up their startup.",
    mixinStandardHelpOptions = true)
final class BuildCommand implements Callable<Integer> {
  private static final Duration CREATION = Duration.ofSeconds(120);
  private static final Duration DELETION = Duration.ofSeconds(60);

  @ParentCommand private Capi capi;

  @Option(
      names = "--separate",
      description =
          "Creates a standalone class-data archive for each service, as container images require.")
  private boolean separate;

  // The start script has already built the jars.
  @Override
  public Integer call() {
    Instant start = Instant.now();
    capi.terminal().line("Preparing class-data archives for faster startup (once per build).");
    Consumer<String> out = capi.terminal()::line;
    boolean made = Training.run(capi.project(), !separate, BuildCommand::work, out);
    capi.terminal()
        .line(
            made
                ? String.format(
                    Locale.ROOT,
                    "Prepared in %.1f s.",
                    Duration.between(start, Instant.now()).toMillis() / 1000.0)
                : "The programs and their class-data archives are up to date.");
    return 0;
  }

  /**
   * Creates and deletes a cluster on each provider, so that the archives include the classes for
   * it.
   */
  private static void work(LocalStack stack) {
    boolean whole = stack.options().components().containsAll(Component.simulatedStack());
    if (!whole) {
      throw new Failure("not every service is built", "");
    }
    ApiClient api = ApiClient.of(stack.kubeconfig());
    // A cluster waits for much of its time, so all are made and deleted side by side.
    List<Recipe> recipes = Component.infrastructures().stream().map(BuildCommand::recipe).toList();
    // On vSphere the manifest names the API server's address. No other stack has this port now.
    int port = stack.port(Component.GATEWAY);
    Map<String, String> address =
        Map.of("CONTROL_PLANE_ENDPOINT_IP", "127.78.%d.%d".formatted(port / 256, port % 256));
    List<Bundle> bundles = recipes.stream().map(recipe -> recipe.bundle(List.of(address))).toList();
    bundles.forEach(bundle -> bundle.apply(api, _ -> {}));
    try {
      for (Recipe recipe : recipes) {
        if (!ClusterWait.untilReady(api, recipe, CREATION, _ -> {})) {
          throw new Failure(
              "the cluster %s was not ready in time".formatted(recipe.name()),
              ClusterWait.explain(api, recipe));
        }
      }
      new Bundle(bundles.stream().flatMap(bundle -> bundle.objects().stream()).toList())
          .delete(api, DELETION, _ -> {});
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("it was interrupted", "");
    }
  }

  private static Recipe recipe(String infrastructure) {
    return new Recipe(
        infrastructure, "default", "training-" + infrastructure, Recipe.KUBERNETES, 1, 1);
  }
}
