package io.clusterapi.provider.driver;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the deletion of a part does beyond the part itself.
 *
 * @param stays whether nothing with the part's own identifier is deleted
 * @param destroyed what disappears with the part
 * @param remaining what stays in the cloud, unless the deletion of another part destroys it
 * @param keptBy identifiers of contents. The part stays if one of them does
 * @param gaps a sentence for each thing that could not be listed
 */
public record Collateral(
    boolean stays,
    List<CloudResource> destroyed,
    List<CloudResource> remaining,
    List<String> keptBy,
    List<String> gaps) {
  /** Only the part is deleted. */
  public static final Collateral NONE = of(List.of(), List.of());

  /** The part's resource belongs to somebody else, or is gone. */
  public static final Collateral FOREIGN = staying(List.of());

  public static Collateral of(List<CloudResource> destroyed, List<CloudResource> remaining) {
    return new Collateral(false, destroyed, remaining, List.of(), List.of());
  }

  public static Collateral staying(List<CloudResource> remaining) {
    return new Collateral(true, List.of(), remaining, List.of(), List.of());
  }

  /** Of a part that stands for several resources. */
  public static Collateral consistingOf(List<CloudResource> destroyed) {
    return new Collateral(true, destroyed, List.of(), List.of(), List.of());
  }

  /** Of a container that is deleted only if it is empty by then. */
  public static Collateral keptBy(List<String> contents) {
    return new Collateral(false, List.of(), List.of(), contents, List.of());
  }

  public Collateral withRemaining(List<CloudResource> more) {
    return new Collateral(
        stays, destroyed, Stream.concat(remaining.stream(), more.stream()).toList(), keptBy, gaps);
  }

  public Collateral withGap(String sentence) {
    return new Collateral(
        stays,
        destroyed,
        remaining,
        keptBy,
        Stream.concat(gaps.stream(), Stream.of(sentence)).toList());
  }
}
