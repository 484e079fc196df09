package io.clusterapi.local.server;

import io.clusterapi.certificates.InternalCertificates;
import io.clusterapi.certificates.PemException;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallStep;
import io.clusterapi.local.install.Preflight;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Sets up TLS between the services, and checks and registers one of several servers. */
public record MemberSetup(InstallLayout layout) implements InstallStep {
  private static final String ADDRESS = ServiceNetwork.ADDRESS;

  /** For its locks, its notifications and a backup. */
  private static final int CONNECTIONS_BESIDE_POOL = 3;

  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    plan.settings().values().keySet().stream()
        .filter(key -> key.startsWith("capi.internal.tls."))
        .forEach(key ->
            preflight.problem(
                "The setting "
                    + key
                    + " does not work on an installation, because capi install issues these certificates."
                    + " Remove the setting."));
    plan.setting(ADDRESS)
        .ifPresent(address -> {
          checkAddress(address, preflight);
          checkSettings(plan, preflight);
        });
    // The connection was checked before, and its problem needs no second message.
    if (new ExternalServers(plan.options()).hasPostgres()
        && plan.takeover().isEmpty()
        && preflight.problems().isEmpty()) {
      try (ExternalDatabase database = new ExternalDatabase(plan.options())) {
        checkMembers(plan, new MemberTable(database), preflight);
      }
    }
  }

  private static void checkAddress(String address, Preflight preflight) {
    boolean own;
    try {
      InetAddress resolved = InetAddress.getByName(address);
      own =
          !address.startsWith("[")
              && !resolved.isLoopbackAddress()
              && NetworkInterface.getByInetAddress(resolved) != null;
    } catch (IOException _) {
      own = false;
    }
    if (!own) {
      preflight.problem(
          ("%s is '%s', which does not resolve to a network interface of this server. Use"
                  + " the IP address that the other servers reach, without a port.")
              .formatted(ADDRESS, address));
    }
  }

  private static void checkSettings(InstallPlan plan, Preflight preflight) {
    ExternalServers servers = new ExternalServers(plan.options());
    if (!servers.hasPostgres() || !servers.hasKafka()) {
      preflight.problem(
          "%s needs an external PostgreSQL and Kafka. Set %s and %s."
              .formatted(ADDRESS, ExternalServers.POSTGRES_URL, ExternalServers.BROKERS));
    }
    if (plan.options().components().contains(Component.SIMULATOR)) {
      preflight.problem(
          ADDRESS + " needs --cloud real, because several servers cannot share simulated clouds.");
    }
    for (String key :
        List.of(
            "capi.http.host", "capi.http.advertised-host", "capi.feature-level.raise-at-start")) {
      if (plan.settings().values().containsKey(key)) {
        preflight.problem("%1$s conflicts with %2$s. Remove %1$s.".formatted(key, ADDRESS));
      }
    }
    for (String key : List.of("capi.backup.directory", "capi.snapshots.folder")) {
      plan.setting(key)
          .ifPresent(directory ->
              preflight.warning(
                  ("The files in %s (%s) would be spread across servers, because each is written by"
                          + " whichever server is the leader at the time."
                          + " Mount the same network file system at that path on all servers, or use S3.")
                      .formatted(directory, key)));
    }
  }

  private static void checkMembers(InstallPlan plan, MemberTable table, Preflight preflight) {
    Path staging = SharedKeys.staging(plan.layout());
    boolean joins = Files.exists(staging);
    StateFolder keys = joins ? new StateFolder(staging) : plan.layout().state();
    Member self =
        Member.of(
            plan.options(),
            plan.release().name(),
            DataFormat.builtIn().featureLevel(),
            new SharedKeys(keys.root()));
    String former =
        plan.installation().exists()
            ? new ServiceNetwork(plan.installation().options()).address().orElse("")
            : "";
    String known = plan.installation().exists() ? former : self.address();
    if (!joins && table.isRemoved(known)) {
      throw Membership.removal(known);
    }
    List<Member> others =
        table.list().stream()
            .filter(each -> !List.of(self.address(), former).contains(each.address()))
            .toList();
    checkConnections(plan, table.database(), (others.size() + 1) * self.ports().size(), preflight);
    if (others.isEmpty()) {
      return;
    }
    String names = Text.some(others.stream().map(Member::address).toList());
    if (self.address().isEmpty()
        || self.differences(others.getFirst()).contains(SharedKeys.IDENTITY)) {
      preflight.problem(
          ("The servers %s already use this database, but this server does not have %s."
                  + " Add this server with capi server join, or remove those servers with capi server remove.")
              .formatted(names, self.address().isEmpty() ? ADDRESS : "their CA"));
      return;
    }
    MemberProbe probe = new MemberProbe(keys);
    for (Member other : others) {
      List<String> differences = self.differences(other);
      if (!differences.isEmpty() && joins) {
        preflight.problem(
            ("The join file and server %s have different values for %s."
                    + " Check the servers with capi server list, and create a new join file.")
                .formatted(other.address(), String.join(", ", differences)));
      } else if (!differences.isEmpty()) {
        preflight.warning(
            "Server %s and this server have different values for %s. Use the same values on both servers."
                .formatted(other.address(), String.join(", ", differences)));
      }
      // With all servers lost, a join is how the installation recovers.
      if (joins && table.hasRunningServices()) {
        probe
            .findProblem(other)
            .ifPresent(why ->
                preflight.problem(
                    ("This server cannot reach %s (%s). Open the ports %s between the"
                            + " servers. If that server is lost, remove it with capi server"
                            + " remove.")
                        .formatted(other.address(), why, other.ports())));
      }
    }
  }

  private static void checkConnections(
      InstallPlan plan, ExternalDatabase database, int processes, Preflight preflight) {
    long needed =
        processes
            * (Long.parseLong(plan.setting("capi.postgres.pool-size").orElse("6"))
                + CONNECTIONS_BESIDE_POOL);
    long limit = Long.parseLong(database.query("show max_connections").getFirst());
    if (needed > limit) {
      preflight.warning(
          "PostgreSQL has max_connections=%d, but the services may need %d connections. Raise max_connections."
              .formatted(limit, needed));
    }
  }

  /** The checks have passed, so this is a join, or a new server at the address of a removed one. */
  @Override
  public void configure(InstallPlan plan) {
    plan.setting(ADDRESS)
        .ifPresent(address -> {
          try (ExternalDatabase database = new ExternalDatabase(plan.options())) {
            new MemberTable(database).readmit(address);
          }
        });
  }

  @Override
  public void prepareState(Options options) {
    new SharedKeys(SharedKeys.staging(layout)).copyMissingTo(options.state());
    InternalCertificates certificates = new ServiceNetwork(options).certificates();
    try {
      certificates.ensure(Instant.now());
    } catch (IOException | PemException e) {
      throw new Failure(
          "Cannot issue the certificate in %s: %s."
              .formatted(certificates.directory(), PlainWords.of(e)),
          "Restore the files in the certificate directory, and repeat the command.");
    }
  }

  @Override
  public void started(InstallPlan plan) {
    if (plan.setting(ADDRESS).isPresent()) {
      new Membership(plan.installation(), _ -> {}).report();
    }
    plan.installation().files().delete(SharedKeys.staging(plan.layout()));
  }
}
