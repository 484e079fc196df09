package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.model.ProviderCatalog;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The management plane that creates the cluster, with its own ports and data. It outlives an
 * interrupted command, so that the user can inspect the failure.
 */
record TemporaryPlane(StateFolder state) {
  /**
   * Starts it, unless all of it runs with the same settings and credentials.
   *
   * @param user the options of the user's stack
   */
  ApiClient start(
      Options user,
      Set<String> infrastructures,
      Map<String, String> environment,
      Consumer<String> progress) {
    state.rememberInfrastructures(infrastructures);
    Options options = options(user);
    Set<Component> own = new TreeSet<>(options.components());
    own.remove(Component.SIMULATOR);
    Map<String, String> settings = new TreeMap<>(environment);
    String prefixes =
        "(CAPI|" + String.join("|", ProviderCatalog.names()).toUpperCase(Locale.ROOT) + ")_.*";
    settings.keySet().removeIf(name -> !name.matches(prefixes));
    settings.putAll(user.serviceSettings());
    Path started =
        state
            .run()
            .resolve(
                "started-%08x".formatted((own + settings.toString() + user.ports()).hashCode()));
    if (Files.notExists(started) || !new StackRecords(state).running().keySet().containsAll(own)) {
      stop();
      LocalStack.startOnly(
          own,
          options,
          new StackListener() {
            @Override
            public void ready(Component component, Duration took) {
              progress.accept(component.id() + " is ready");
            }
          });
      StateFolder.writePrivately(started, "");
    }
    return ApiClient.of(state.adminKubeconfig());
  }

  void stop() {
    File[] marks = state.run().toFile().listFiles((_, name) -> name.startsWith("started-"));
    Stream.ofNullable(marks).flatMap(Stream::of).forEach(File::delete);
    new StackRecords(state).stopAll(StackListener.NONE);
  }

  boolean runs() {
    return new StackRecords(state).running().containsKey(Component.GATEWAY);
  }

  private Options options(Options user) {
    Map<Component, Integer> ports =
        new TreeMap<>(Options.onFreePorts(user.project(), state.root()).ports());
    ports.put(Component.SIMULATOR, user.ports().get(Component.SIMULATOR));
    Set<Component> core = new TreeSet<>(user.components());
    core.removeIf(component -> component.infrastructure().isPresent());
    return user.withState(state)
        .withPorts(ports)
        .withComponents(core)
        .withEndsWithThisJvm(false)
        .withRememberedProviders();
  }
}
