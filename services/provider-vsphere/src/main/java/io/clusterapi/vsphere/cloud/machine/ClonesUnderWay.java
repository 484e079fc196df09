package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.VSphereFailures;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.smallrye.mutiny.Uni;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds clones of a deleted machine that are still running. A search shows a virtual machine only
 * after its clone has ended, which takes minutes for a large disk. Without this check the provider
 * would find nothing and leak the machine. A running clone does not show its instanceUuid either,
 * so the provider waits for all clones that run at the first question, and for no later ones.
 */
final class ClonesUnderWay {
  private static final String RECENT = "recentTask";
  private static final List<String> PATHS = List.of("info.state", "info.name");
  private static final Set<String> UNDER_WAY = Set.of("queued", "running");
  private static final int KEPT = 10_000;

  private final VSphereCalls calls;
  private final Map<String, Set<ManagedObject>> waitedFor =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Set<ManagedObject>> eldest) {
          return size() > KEPT;
        }
      };

  ClonesUnderWay(VSphereCalls calls) {
    this.calls = calls;
  }

  /** The number of unfinished clones that may create the virtual machine with this instanceUuid. */
  Uni<Integer> of(Account account, String instanceUuid) {
    return underWay(account).map(now -> left(instanceUuid, now));
  }

  private synchronized int left(String instanceUuid, Set<ManagedObject> now) {
    Set<ManagedObject> left = waitedFor.computeIfAbsent(instanceUuid, _ -> new HashSet<>(now));
    left.retainAll(now);
    return left.size();
  }

  /** Ends the wait, since the virtual machine was found. */
  synchronized void forget(String instanceUuid) {
    waitedFor.remove(instanceUuid);
  }

  private Uni<Set<ManagedObject>> underWay(Account account) {
    return calls
        .properties(account, List.of(ManagedObject.TASKS), List.of(RECENT))
        .map(found ->
            found.stream()
                .flatMap(manager -> manager.list(RECENT).stream())
                .map(XmlNode::reference)
                .toList())
        .flatMap(tasks -> states(account, tasks))
        .map(ClonesUnderWay::clones);
  }

  /** If vCenter forgets one of the tasks meanwhile, the whole question fails and is repeated. */
  private Uni<List<Properties>> states(Account account, List<ManagedObject> tasks) {
    return calls
        .properties(account, tasks, PATHS)
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .transform(_ ->
            VSphereFailures.exception(
                Category.NOT_YET,
                "vCenter's list of tasks changed while the provider was reading it, so the provider"
                    + " cannot tell yet which clone tasks are running"));
  }

  private static Set<ManagedObject> clones(List<Properties> tasks) {
    Set<ManagedObject> clones = new HashSet<>();
    for (Properties task : tasks) {
      if (task.text("info.name").equals("CloneVM_Task")
          && UNDER_WAY.contains(task.text("info.state"))) {
        clones.add(task.object());
      }
    }
    return clones;
  }
}
