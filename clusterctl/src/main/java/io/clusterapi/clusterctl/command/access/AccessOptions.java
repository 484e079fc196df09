package io.clusterapi.clusterctl.command.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.access.Access;
import io.clusterapi.clusterctl.access.AccessCache;
import io.clusterapi.clusterctl.access.AccessProbe;
import io.clusterapi.clusterctl.access.AccessRequest;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.login.KubeconfigFile;
import io.clusterapi.clusterctl.login.SavedLogin;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conversion.Durations;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of the commands that get a personal credential for a workload cluster. */
final class AccessOptions {
  @Mixin private Management management;

  @Parameters(index = "0", paramLabel = "CLUSTER", description = "Name of the cluster.")
  private String cluster;

  @Option(
      names = "--role",
      paramLabel = "NAME",
      defaultValue = "view",
      description =
          "Your role in the workload cluster: view, edit, admin, or a custom role. Default: view.")
  private String role;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description =
          "Lifetime of each credential, from 1m to the management plane's limit, which is 15m unless an administrator changes it."
              + " Default: that limit, up to 1h.")
  private String duration;

  /** The cached credential while it lasts and the cluster takes it; else a new one. */
  Access find(Terminal terminal) {
    Optional<Access> cached = cache(terminal).find(terminal.clock().instant());
    Access access =
        cached
            .map(old -> old.isProbed() && AccessProbe.isRefused(old) ? replace(old, terminal) : old)
            .orElseGet(() -> renew(terminal));
    if (readTrusted(terminal)
        .or(() -> cached.map(Access::authorities))
        .filter(trusted -> !access.isSignerAmong(trusted))
        .isPresent()) {
      terminal.warn(
          ("The cluster has a new CA. If kubectl reports an x509 error, get a new kubeconfig:"
                  + " clusterctl get access %s -n %s --role %s")
              .formatted(cluster, request(terminal).namespace(), role));
    }
    return access;
  }

  private Access replace(Access refused, Terminal terminal) {
    try {
      return keep(request(terminal).send(management.connect(terminal)).after(refused), terminal);
    } catch (Failure failure) {
      terminal.warn("The cluster rejects your credential. " + failure.getMessage());
      return refused;
    }
  }

  /** The authorities in kubectl's kubeconfig. One of release 0.4 does not pass them on. */
  private static Optional<String> readTrusted(Terminal terminal) {
    try {
      return Optional.ofNullable(
              Mapper.json()
                  .readTree(terminal.environment().getOrDefault("KUBERNETES_EXEC_INFO", "{}"))
                  .at("/spec/cluster/certificate-authority-data")
                  .binaryValue())
          .map(pem -> new String(pem, UTF_8));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  Access renew(Terminal terminal) {
    return keep(request(terminal).send(management.connect(terminal)), terminal);
  }

  private Access keep(Access access, Terminal terminal) {
    AccessCache cache = cache(terminal);
    try {
      cache.put(access);
    } catch (IOException _) {
      terminal.warn(
          cache.file() + " cannot be written, so each kubectl command asks for a new credential.");
    }
    return access;
  }

  /** After {@code get access --use}, the current context is that of a workload cluster. */
  void leaveWorkloadContext(Terminal terminal) {
    Kubeconfig current = management.read(terminal);
    new KubeconfigFile(current.file())
        .findManagementContext(Optional.of(current.context()))
        .ifPresent(management::switchContext);
  }

  /** The context's name has the management plane, since several may have such a cluster. */
  void use(Access access, String program, Terminal terminal) {
    Kubeconfig plane = management.read(terminal);
    String name = plane.server().getAuthority() + "/" + contextName(terminal);
    KubeconfigFile file =
        new KubeconfigFile(management.files(terminal).getFirst().toAbsolutePath());
    file.use(
        access.toConfig(name, pluginCommand(program, terminal), files(terminal)), plane.context());
    terminal.out().printf("The current context of %s is %s.%n", file.path(), name);
    terminal
        .out()
        .println(
            "To switch back to the management plane, run: kubectl config use-context "
                + plane.context());
  }

  String describe(Access access, String program, Terminal terminal) {
    return access.toKubeconfig(
        contextName(terminal), pluginCommand(program, terminal), files(terminal));
  }

  private String contextName(Terminal terminal) {
    return "%s/%s/%s".formatted(request(terminal).namespace(), cluster, role);
  }

  /** The context is named, since the printed kubeconfig may be merged into the management's. */
  private List<String> pluginCommand(String program, Terminal terminal) {
    return Stream.of(
            program,
            "credential",
            cluster,
            "--namespace=" + request(terminal).namespace(),
            "--role=" + role,
            duration == null ? null : "--duration=" + duration,
            "--kubeconfig-context=" + management.read(terminal).context())
        .filter(Objects::nonNull)
        .toList();
  }

  private AccessRequest request(Terminal terminal) {
    Optional<Duration> life = Optional.ofNullable(duration).map(AccessOptions::parseDuration);
    return new AccessRequest(management.namespace(management.read(terminal)), cluster, role, life);
  }

  private static Duration parseDuration(String text) {
    return Duration.ofSeconds(
        Durations.parse(text)
            .orElseThrow(() ->
                new Failure(
                    "--duration is " + text + ", which is not a valid duration.",
                    "Specify a duration such as 10m.")));
  }

  private AccessCache cache(Terminal terminal) {
    Kubeconfig plane = management.read(terminal);
    AccessCache cache =
        AccessCache.in(
            KubeconfigFile.home(terminal.environment()),
            List.of(
                files(terminal),
                plane.context(),
                plane.server().toString(),
                request(terminal).toString()));
    // A login's certificates must end with it, since the next login may be another user's.
    return SavedLogin.find(new KubeconfigFile(plane.file()), plane.context())
        .map(login -> new AccessCache(login.directory().resolve(cache.file().getFileName())))
        .orElse(cache);
  }

  private String files(Terminal terminal) {
    return management.files(terminal).stream()
        .map(file -> file.toAbsolutePath().normalize().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
