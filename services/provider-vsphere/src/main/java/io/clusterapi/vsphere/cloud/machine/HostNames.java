package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Names of ESXi hosts by reference. One call reads many, and each is read only once: tens of hosts
 * run hundreds of virtual machines, and a host's name does not change as long as its reference.
 */
final class HostNames {
  private static final int KEPT = 10_000;

  private record Key(Account account, String host) {}

  private final VSphereCalls calls;
  private final Map<Key, String> known = new Recent<>(KEPT);

  HostNames(VSphereCalls calls) {
    this.calls = calls;
  }

  /** Names by reference, without those that vCenter does not return at the moment. */
  Uni<Map<String, String>> of(Account account, Collection<String> hosts) {
    Map<String, String> names = new HashMap<>();
    TreeSet<String> asked = new TreeSet<>();
    synchronized (this) {
      for (String host : hosts) {
        String name = known.get(new Key(account, host));
        if (name != null) {
          names.put(host, name);
        } else if (!host.isEmpty()) {
          asked.add(host);
        }
      }
    }
    List<ManagedObject> objects =
        asked.stream().map(host -> new ManagedObject("HostSystem", host)).toList();
    return calls
        .properties(account, objects, List.of("name"))
        .map(found -> {
          found.forEach(one -> learn(account, one, names));
          return names;
        })
        // A missing label must not fail the machine, for example if the account may not read hosts.
        .onFailure()
        .recoverWithItem(names);
  }

  private synchronized void learn(Account account, Properties host, Map<String, String> names) {
    String name = host.text("name");
    if (!name.isEmpty()) {
      known.put(new Key(account, host.object().id()), name);
      names.put(host.object().id(), name);
    }
  }
}
