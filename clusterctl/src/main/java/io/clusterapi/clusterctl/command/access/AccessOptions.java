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
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conversion.Durations;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
      defaultValue = "1h",
      description = "Lifetime of each credential, from 1m to 12h. Default: 1h.")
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
    } catch (IOException e) {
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
    } catch (IOException e) {
      terminal.warn(
          cache.file() + " cannot be written, so each kubectl command asks for a new credential.");
    }
    return access;
  }

  /** The context is named, since the printed kubeconfig may be merged into the management's. */
  String describe(Access access, String program, Terminal terminal) {
    String namespace = request(terminal).namespace();
    return access.toKubeconfig(
        "%s/%s/%s".formatted(namespace, cluster, role),
        List.of(
            program,
            "credential",
            cluster,
            "--namespace=" + namespace,
            "--role=" + role,
            "--duration=" + duration,
            "--kubeconfig-context=" + management.read(terminal).context()),
        files(terminal));
  }

  private AccessRequest request(Terminal terminal) {
    long seconds =
        Durations.parse(duration)
            .orElseThrow(
                () ->
                    new Failure(
                        "--duration is " + duration + ".",
                        "Specify a duration such as 30m or 8h."));
    return new AccessRequest(
        management.namespace(management.read(terminal)),
        cluster,
        role,
        Duration.ofSeconds(seconds));
  }

  private AccessCache cache(Terminal terminal) {
    Kubeconfig plane = management.read(terminal);
    return AccessCache.in(
        Path.of(terminal.environment().getOrDefault("HOME", System.getProperty("user.home"))),
        List.of(
            files(terminal),
            plane.context(),
            plane.server().toString(),
            request(terminal).toString()));
  }

  private String files(Terminal terminal) {
    return management.files(terminal).stream()
        .map(file -> file.toAbsolutePath().normalize().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
