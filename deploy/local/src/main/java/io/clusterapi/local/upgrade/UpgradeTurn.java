package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.local.Options;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.server.ExternalDatabase;
import io.clusterapi.local.server.Member;
import io.clusterapi.local.server.MemberProbe;
import io.clusterapi.local.server.MemberTable;
import java.util.List;
import java.util.Optional;

/** Lets one server at a time change its release. A single server always has the turn. */
final class UpgradeTurn implements AutoCloseable {
  static final String STOP = "sudo systemctl stop capi.target";

  private final Options options;
  private final Optional<ExternalDatabase> database;

  UpgradeTurn(Options options) {
    this.options = options;
    this.database = new ServiceNetwork(options).address().map(_ -> new ExternalDatabase(options));
  }

  /** Holds the turn until {@link #close}. */
  void take() {
    database.map(MemberTable::new).ifPresent(MemberTable::lockForUpgrade);
  }

  List<Member> others() {
    String own = new ServiceNetwork(options).address().orElse("");
    return database.stream()
        .flatMap(session -> new MemberTable(session).list().stream())
        .filter(member -> !member.address().equals(own))
        .toList();
  }

  /** Rejects the stop of the last server that works. */
  void requireStandby() {
    List<Member> others = others();
    if (others.isEmpty() || new StackRecords(options.state()).running().isEmpty()) {
      return;
    }
    MemberProbe probe = new MemberProbe(options.state());
    List<String> problems =
        others.stream()
            .flatMap(member ->
                probe
                    .findProblem(member)
                    .map(why -> "%s (%s)".formatted(member.address(), why))
                    .stream())
            .toList();
    if (problems.size() == others.size()) {
      throw new Failure(
          "No other server is ready to take over while this server is stopped: %s."
              .formatted(Text.some(problems)),
          "Start another server, or add --allow-outage. Nothing was changed.");
    }
  }

  /** For a release that cannot run beside the others. */
  void requireOthersStoppedOrOn(Release release) {
    String version = release.version();
    List<String> running =
        others().stream()
            .filter(member ->
                !member.release().startsWith(version + "-")
                    && new MemberProbe(options.state()).isRunning(member))
            .map(Member::address)
            .toList();
    if (!running.isEmpty()) {
      throw new Failure(
          "Version %s cannot run at the same time as the release that is still running on %s."
              .formatted(version, Text.some(running)),
          "First run on each server that has the other release: " + STOP);
    }
  }

  @Override
  public void close() {
    database.ifPresent(ExternalDatabase::close);
  }
}
