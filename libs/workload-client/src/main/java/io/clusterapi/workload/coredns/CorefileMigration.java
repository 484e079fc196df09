package io.clusterapi.workload.coredns;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Changes a Corefile so that a newer CoreDNS can read it. Deprecated options stay. Options that the
 * new version ignores or refuses are removed or replaced.
 */
public final class CorefileMigration {
  /** The oldest supported version, which came with Kubernetes v1.16. */
  private static final CoreDnsVersion OLDEST = new CoreDnsVersion(1, 6, 0);

  /** From this version on, CoreDNS may need changes that this class does not know. */
  private static final CoreDnsVersion FIRST_UNKNOWN = new CoreDnsVersion(1, 15, 0);

  /** The change that a version needs in each server block. */
  private record Step(CoreDnsVersion version, UnaryOperator<Directive> server) {}

  private static final List<Step> STEPS =
      List.of(
          step(1, 6, 5, plugin("health", health -> withDefault(health, "lameduck", "5s"))),
          step(
              1,
              7,
              0,
              plugin("forward", forward -> withDefault(forward, "max_concurrent", "1000"))),
          step(1, 7, 0, plugin("kubernetes", CorefileMigration::withoutRemoved)),
          step(1, 7, 0, server -> server.without(plugin -> plugin.name().equals("federation"))),
          step(1, 8, 0, CorefileMigration::transferAsPlugin));

  private CorefileMigration() {}

  /**
   * The Corefile for the newer version; the same text where nothing has to change.
   *
   * @throws CorefileException when a version is not known, or the Corefile cannot be read
   */
  public static String migrate(String corefile, CoreDnsVersion from, CoreDnsVersion to) {
    if (from.equals(to)) {
      return corefile;
    }
    if (from.isBefore(OLDEST) || !to.isBefore(FIRST_UNKNOWN)) {
      throw new CorefileException(
          ("the Corefile cannot be migrated from CoreDNS %s to %s: migration supports versions from"
                      + " %s up to, but not including, %s; ")
                  .formatted(from, to, OLDEST, FIRST_UNKNOWN)
              + "upgrade CoreDNS yourself and set the annotation "
              + "controlplane.cluster.x-k8s.io/skip-coredns meanwhile");
    }
    List<Directive> before = Corefile.read(corefile);
    List<Directive> after = before;
    for (Step step : STEPS) {
      if (from.isBefore(step.version()) && !to.isBefore(step.version())) {
        after = after.stream().map(step.server()).toList();
      }
    }
    return after.equals(before) ? corefile : Corefile.write(after);
  }

  private static Step step(int major, int minor, int patch, UnaryOperator<Directive> server) {
    return new Step(new CoreDnsVersion(major, minor, patch), server);
  }

  /** Changes the plugins of this name in a server. */
  private static UnaryOperator<Directive> plugin(String name, UnaryOperator<Directive> change) {
    return server ->
        server.withBlock(
            server.block().stream()
                .map(plugin -> plugin.name().equals(name) ? change.apply(plugin) : plugin)
                .toList());
  }

  private static Directive withDefault(Directive plugin, String option, String value) {
    return plugin.find(option).isPresent() ? plugin : plugin.with(Directive.of(option, value));
  }

  private static Directive withoutRemoved(Directive kubernetes) {
    List<Directive> options = new ArrayList<>();
    for (Directive option : kubernetes.block()) {
      if (option.name().equals("endpoint") && option.words().size() > 2) {
        options.add(Directive.of("endpoint", option.words().get(1)));
      } else if (!option.name().equals("upstream") && !option.name().equals("resyncperiod")) {
        options.add(option);
      }
    }
    return kubernetes.withBlock(options);
  }

  /** Zone transfers became a plugin of their own. */
  private static Directive transferAsPlugin(Directive server) {
    for (Directive kubernetes : server.block()) {
      if (kubernetes.name().equals("kubernetes") && kubernetes.find("transfer").isPresent()) {
        List<String> to = kubernetes.find("transfer").get().arguments();
        List<String> words = new ArrayList<>(List.of("transfer"));
        kubernetes.arguments().stream().limit(1).forEach(words::add);
        Directive transfer = new Directive(words, List.of(new Directive(to, List.of())));
        return plugin(
                "kubernetes", plugin -> plugin.without(option -> option.name().equals("transfer")))
            .apply(server)
            .with(transfer);
      }
    }
    return server;
  }
}
