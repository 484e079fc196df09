package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reports this server to the others, and lists and removes servers. */
public record Membership(Installation installation, Consumer<String> out) {
  private static final String ROW = "%-24s %-24s %s";

  /** Whether the installation is set up for several servers. */
  public boolean isEnabled() {
    return new ServiceNetwork(installation.options()).address().isPresent();
  }

  /** Stores this server's release and the digests of its keys. */
  void report() {
    try (ExternalDatabase database = connect()) {
      report(new MemberTable(database), describeSelf());
    }
  }

  private static void report(MemberTable table, Member self) {
    if (table.isRemoved(self.address())) {
      throw removal(self.address());
    }
    table.put(self);
  }

  /**
   * Why this server must not run, if it was removed. It is also empty while the database does not
   * answer: the services then wait for the database, and ask it themselves.
   */
  public Optional<Failure> findRemoval() {
    Optional<String> address = new ServiceNetwork(installation.options()).address();
    if (address.isEmpty()) {
      return Optional.empty();
    }
    try (ExternalDatabase database = connect()) {
      return address.filter(new MemberTable(database)::isRemoved).map(Membership::removal);
    } catch (Failure _) {
      return Optional.empty();
    }
  }

  static Failure removal(String address) {
    return new Failure(
        "The server %s was removed from its installation, so its services do not run."
            .formatted(address),
        "Add this server again with capi server join, or erase its data: sudo capi uninstall --purge --force");
  }

  /** Prints all servers. Returns whether they are ready, and agree with this one. */
  public boolean show() {
    requireEnabled();
    Member self = describeSelf();
    List<Member> members;
    try (ExternalDatabase database = connect()) {
      MemberTable table = new MemberTable(database);
      report(table, self);
      members = table.list();
    }
    MemberProbe probe = new MemberProbe(installation.layout().state());
    boolean good = true;
    out.accept(ROW.formatted("SERVER", "RELEASE", "STATE"));
    for (Member member : members) {
      Optional<String> problem = probe.findProblem(member);
      out.accept(ROW.formatted(member.address(), member.release(), problem.orElse("ready")));
      good &= problem.isEmpty();
    }
    for (Member member : members) {
      List<String> differences = self.differences(member);
      if (!differences.isEmpty()) {
        good = false;
        out.accept(
            ("warning: Server %s and this server have different values for %s."
                    + " Use the same values on all servers, and then record the new values by running on each"
                    + " server: sudo capi status")
                .formatted(member.address(), String.join(", ", differences)));
      }
    }
    return good;
  }

  /** Removes a server that does not answer. If it returns, its services stop. */
  public void remove(String address) {
    try (ExternalDatabase database = connect()) {
      MemberTable table = new MemberTable(database);
      List<Member> members = table.list();
      Member member =
          members.stream()
              .filter(each -> each.address().equals(address))
              .findFirst()
              .orElseThrow(() ->
                  new Failure(
                      "There is no server %s.".formatted(address),
                      "The servers are: "
                          + members.stream()
                              .map(Member::address)
                              .collect(Collectors.joining(", "))));
      if (new MemberProbe(installation.layout().state()).isRunning(member)) {
        throw new Failure(
            "The server %s is still running.".formatted(address),
            "First run on the server that you want to remove: sudo capi uninstall");
      }
      table.remove(address);
    }
    out.accept(
        ("Removed %s. The keys on that server remain valid."
                + " If its disk was not erased, replace the installation's keys.")
            .formatted(address));
  }

  void requireEnabled() {
    if (!isEnabled()) {
      throw new Failure(
          "This installation is not set up for several servers, because %s is not set."
              .formatted(ServiceNetwork.ADDRESS),
          "Follow docs/guide/high-availability.md.");
    }
  }

  private ExternalDatabase connect() {
    if (!new ExternalServers(installation.options()).hasPostgres()) {
      requireEnabled();
    }
    return new ExternalDatabase(installation.options());
  }

  private Member describeSelf() {
    Release release =
        installation
            .currentRelease()
            .orElseThrow(() -> new Failure("Nothing is installed.", "Run: sudo capi install"));
    return Member.of(
        installation.options(),
        release.name(),
        ReleaseFormat.read(release.source()).featureLevel(),
        new SharedKeys(installation.layout().state().root()));
  }
}
