package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.access.FleetCertificates;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Machine;
import io.clusterapi.safety.CertificateEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code get certificates}. */
@Command(
    name = "certificates",
    description = "Lists the clusters' certificates, starting with the first to expire.")
final class GetCertificates implements Runnable {
  private final Terminal terminal;

  @Mixin private Management management;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Lists the certificates in all namespaces.")
  private boolean everywhere;

  @Option(
      names = "--within",
      paramLabel = "DURATION",
      converter = Within.class,
      description =
          "Lists only certificates that expire within this time, such as 30d, and fails if there are any. A number without a unit means days.")
  private Horizon within;

  private record Horizon(Duration length, String words) {}

  static final class Within implements CommandLine.ITypeConverter<Horizon> {
    @Override
    public Horizon convert(String text) {
      if (text.matches("-?\\d{1,9}d?")) {
        int days = Integer.parseInt(text.replace("d", ""));
        return new Horizon(Duration.ofDays(days), days + " days");
      }
      return new Horizon(Duration.ofSeconds(new Seconds().convert(text)), text);
    }
  }

  GetCertificates(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    ApiClient api = management.connect(terminal);
    String namespace = everywhere ? "" : management.namespace(api);
    Instant now = terminal.clock().instant();
    List<CertificateEnd> entries =
        FleetCertificates.of(
                api.list(
                        Kinds.of(KubeadmControlPlane.class).apiVersion(),
                        "KubeadmControlPlane",
                        namespace)
                    .items(),
                api.list(
                        Kinds.of(Machine.class).apiVersion(),
                        "Machine",
                        namespace,
                        "cluster.x-k8s.io/control-plane")
                    .items())
            .stream()
            .filter(entry -> within == null || entry.end().isBefore(now.plus(within.length())))
            .toList();
    if (entries.isEmpty()) {
      terminal
          .err()
          .println(
              within == null
                  ? "No cluster has certificates yet."
                  : "No certificate expires within " + within.words() + ".");
      return;
    }
    FleetCertificates.table(entries, now).forEach(terminal.out()::println);
    if (within != null) {
      throw new Failure(
          "These certificates expire within " + within.words() + ".",
          entries.getFirst().end().isBefore(now)
              ? "A cluster cannot renew certificates that have already expired: follow"
                  + " \"Recover an expired cluster\" in docs/guide/certificates.md."
              : "Renew a Machine's certificates with clusterctl rollout restart, and a CA with"
                  + " clusterctl rotate cluster.");
    }
  }
}
