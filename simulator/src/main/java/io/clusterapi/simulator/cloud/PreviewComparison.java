package io.clusterapi.simulator.cloud;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the preview of a deletion with what the ledger has recorded. */
public final class PreviewComparison {
  private final List<LedgerEntry> before;
  private final Set<String> previewed;

  /**
   * @param before what existed during the preview
   * @param previewed the identifiers of what the preview lists as destroyed
   */
  public PreviewComparison(List<LedgerEntry> before, Collection<String> previewed) {
    this.before = before.stream().filter(entry -> !entry.cloud().equals("workload")).toList();
    this.previewed = previewed.stream().map(PreviewComparison::lower).collect(Collectors.toSet());
  }

  /** Those that the preview names. It also names settings and disks that have no entry. */
  public List<LedgerEntry> announced() {
    return before.stream().filter(this::isNamed).toList();
  }

  /**
   * @param after the live entries after the deletion
   */
  public List<LedgerEntry> destroyedUnannounced(List<LedgerEntry> after) {
    Set<LedgerEntry> live = Set.copyOf(after);
    return before.stream()
        .filter(entry -> !live.contains(entry) && !isNamed(entry) && !isComponentOfNamed(entry))
        .toList();
  }

  public List<LedgerEntry> announcedButLeft(List<LedgerEntry> after) {
    return announced().stream().filter(Set.copyOf(after)::contains).toList();
  }

  /** A provider may know a resource by another form of its identifier than the ledger. */
  private boolean isNamed(LedgerEntry entry) {
    String id = lower(entry.id());
    return previewed.contains(id)
        || switch (entry.cloud() + " " + entry.type()) {
          case "aws iam-role", "aws instance" ->
              previewed.stream().anyMatch(one -> one.endsWith("/" + id));
          case "aws eks-node-group", "aws eks-fargate-profile" ->
              previewed.stream().anyMatch(one -> one.contains("/" + id + "/"));
          case "docker volume" -> previewed.contains(lower(entry.name()));
          default -> entry.cloud().equals("vsphere") && previewed.contains(lower(entry.token()));
        };
  }

  /** What cannot exist without a named resource. A resource group's contents must be named. */
  private boolean isComponentOfNamed(LedgerEntry entry) {
    String id = lower(entry.id());
    if (entry.cloud().equals("azure")) {
      return previewed.stream()
          .anyMatch(one -> one.contains("/providers/") && id.startsWith(one + "/"));
    }
    return switch (entry.type()) {
      case "listener" ->
          previewed.contains(
              id.substring(0, id.lastIndexOf('/')).replace(":listener/", ":loadbalancer/"));
      case "instance" ->
          previewed.contains(lower(entry.tags().getOrDefault("aws:autoscaling:groupName", "-")));
      case "eks-access-entry", "eks-addon", "eks-pod-identity" ->
          previewed.contains(id.substring(0, id.indexOf('/')));
      default -> false;
    };
  }

  private static String lower(String id) {
    return id.toLowerCase(Locale.ROOT);
  }
}
