package io.clusterapi.model.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Brings the Machines of a restored cluster in line with its hosts (ADR 0061). It passes from
 * service to service, and each may refuse hosts.
 *
 * @param gone the names of the infrastructure machines whose hosts the cloud lacks
 * @param fates by the name of the Machine
 * @param refusals for people
 */
public record HostAdoption(
    ClusterName cluster,
    List<YoungerHost> hosts,
    Set<String> gone,
    Map<String, Fate> fates,
    List<String> refusals) {

  /** How far the lost plane had come with the deletion of a Machine. */
  public enum Fate {
    /** Its Node is cordoned, so it should be the first of a surplus. */
    CORDONED,
    /** It has lost its host or its etcd member. An ordinary deletion does the rest. */
    LEAVING,
    /** Its host and its Node are gone. */
    ENDED
  }

  /** Says why a host is not adopted. */
  public static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Refused(String why) {
      super(why);
    }
  }

  /** Adds findings to each host, and leaves out the hosts for which that throws {@link Refused}. */
  public HostAdoption examine(UnaryOperator<YoungerHost> examination) {
    List<YoungerHost> passed = new ArrayList<>();
    List<String> refused = new ArrayList<>(refusals);
    for (YoungerHost host : hosts) {
      try {
        passed.add(examination.apply(host));
      } catch (Refused refusal) {
        refused.add(host.marked().title() + ": " + refusal.getMessage());
      }
    }
    return new HostAdoption(cluster, passed, gone, fates, refused);
  }

  public HostAdoption refuseAll(String why) {
    return examine(_ -> {
      throw new Refused(why);
    });
  }

  public HostAdoption withFates(Map<String, Fate> found) {
    return new HostAdoption(cluster, hosts, gone, found, refusals);
  }

  /** The names of the Machines that it deletes. */
  public List<String> deleted() {
    return fates.keySet().stream()
        .filter(name -> fates.get(name) != Fate.CORDONED)
        .sorted()
        .toList();
  }

  public boolean changesMachines() {
    return !hosts.isEmpty() || !deleted().isEmpty();
  }
}
