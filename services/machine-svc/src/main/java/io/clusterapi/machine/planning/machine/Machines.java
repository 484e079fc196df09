package io.clusterapi.machine.planning.machine;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.conditions.Source;
import io.clusterapi.model.core.Machine;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Some Machines of a cluster, in groups of equal {@link MachineTraits}. Owners are planned after
 * each change of a Machine, so they count and select groups. They list only the Machines that they
 * act on.
 */
public final class Machines {
  private static final Index<Machine, MachineTraits> BY_TRAITS =
      Index.of(Machine.class, MachineTraits::of);
  private static final Comparator<Machine> BY_NAME = Comparator.comparing(Machines::name);

  /**
   * @param members sorted by name; never empty
   */
  private record Group(MachineTraits traits, List<Machine> members) {}

  private final List<Group> groups;

  private Machines(List<Group> groups) {
    this.groups = groups;
  }

  /** All Machines of the cluster. */
  public static Machines of(ClusterSnapshot snapshot) {
    return of(snapshot.groups(BY_TRAITS));
  }

  /** Reads each Machine. It is for Machines that the snapshot does not show as they are. */
  public static Machines of(List<Machine> machines) {
    return of(BY_TRAITS.group(machines.stream().sorted(BY_NAME).toList()));
  }

  private static Machines of(Map<MachineTraits, List<Machine>> alike) {
    List<Group> groups = new ArrayList<>();
    alike.forEach((traits, members) -> groups.add(new Group(traits, members)));
    return new Machines(groups);
  }

  public Machines where(Predicate<MachineTraits> which) {
    List<Group> some = new ArrayList<>();
    for (Group group : groups) {
      if (which.test(group.traits)) {
        some.add(group);
      }
    }
    return new Machines(some);
  }

  public Machines controlledBy(HasMetadata owner) {
    return where(machine -> machine.isControlledBy(owner));
  }

  /** Those that are not being deleted. */
  public Machines staying() {
    return where(machine -> !machine.deleting());
  }

  /** These Machines and others, which must not be among them. */
  public Machines and(Machines others) {
    List<Group> both = new ArrayList<>(groups);
    both.addAll(others.groups);
    return new Machines(both);
  }

  public boolean isEmpty() {
    return groups.isEmpty();
  }

  public boolean any(Predicate<MachineTraits> which) {
    return count(which) > 0;
  }

  public int count() {
    return count(_ -> true);
  }

  public int count(Predicate<MachineTraits> which) {
    int count = 0;
    for (Group group : groups) {
      count += which.test(group.traits) ? group.members.size() : 0;
    }
    return count;
  }

  /** Every Machine, sorted by name. */
  public List<Machine> list() {
    List<Machine> all = new ArrayList<>();
    groups.forEach(group -> all.addAll(group.members));
    all.sort(BY_NAME);
    return all;
  }

  /** Every name, sorted. */
  public List<String> names() {
    return firstNames(Integer.MAX_VALUE);
  }

  /** The first names in the order of the alphabet. */
  public List<String> firstNames(int limit) {
    List<String> names = new ArrayList<>();
    groups.forEach(group -> names.addAll(firstNames(group, limit)));
    names.sort(Comparator.naturalOrder());
    return names.subList(0, Math.min(limit, names.size()));
  }

  private static List<String> firstNames(Group group, int limit) {
    return group.members.stream().limit(limit).map(Machines::name).toList();
  }

  /** The number of Machines by the version of their kubelet. */
  public Map<String, Integer> versions() {
    Map<String, Integer> versions = new TreeMap<>();
    for (Group group : groups) {
      if (group.traits.kubeletVersion() != null) {
        versions.merge(group.traits.kubeletVersion(), group.members.size(), Integer::sum);
      }
    }
    return versions;
  }

  /** For the aggregation of conditions: one source for each group. */
  public List<Source> sources() {
    List<Source> sources = new ArrayList<>();
    for (Group group : groups) {
      sources.add(
          new Source(
              "Machine",
              firstNames(group, Source.NAMES),
              group.members.size(),
              group.traits.isControlPlane(),
              group.traits.conditions()));
    }
    return sources;
  }

  private static String name(Machine machine) {
    return machine.getMetadata().getName();
  }
}
