package io.clusterapi.simulator.workload;

import io.clusterapi.simulator.workload.image.Images;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;

/**
 * How workload clusters behave where reality has a choice.
 *
 * @param initTimeout how long {@code kubeadm init} waits for its API server to be reachable through
 *     the load balancer; kubeadm's own default is 4 minutes
 * @param joinTimeout how long {@code kubeadm join} waits for a cluster it may join; kubeadm's own
 *     default is 5 minutes
 * @param notReadyDelay after how long without a kubelet its Node turns Unknown; 50 s in a real
 *     cluster, none by default
 * @param etcdStart how long a machine's etcd takes from being added as a member to running, in
 *     which time the member has neither name nor vote; seconds in a real cluster, none by default
 * @param deleteNodes whether an installed cloud controller manager deletes Nodes of destroyed
 *     machines
 * @param strictNodes whether Nodes need a network plug-in, and a cloud controller that is more than
 *     a name
 * @param images the images whose containers run as processes of this machine; without any, every
 *     Pod pretends to run
 */
public record WorkloadSettings(
    Duration initTimeout,
    Duration joinTimeout,
    Duration notReadyDelay,
    Duration etcdStart,
    boolean deleteNodes,
    boolean strictNodes,
    Images images) {

  private static final String PREFIX = "capi.simulator.workload.";

  /**
   * The defaults, changed by the properties {@code capi.simulator.workload.*}: {@code
   * init-timeout}, {@code join-timeout}, {@code node-silence} and {@code etcd-start} in ms, {@code
   * delete-nodes} and {@code strict-nodes} true or false, {@code images} a file.
   *
   * @throws IllegalArgumentException naming the property that is wrong
   */
  public static WorkloadSettings of(Properties properties) {
    WorkloadSettings otherwise = defaults();
    return new WorkloadSettings(
        millis(properties, "init-timeout", otherwise.initTimeout()),
        millis(properties, "join-timeout", otherwise.joinTimeout()),
        millis(properties, "node-silence", otherwise.notReadyDelay()),
        millis(properties, "etcd-start", otherwise.etcdStart()),
        flag(properties, "delete-nodes", otherwise.deleteNodes()),
        flag(properties, "strict-nodes", otherwise.strictNodes()),
        images(properties));
  }

  private static Duration millis(Properties properties, String name, Duration otherwise) {
    String text = properties.getProperty(PREFIX + name);
    if (text == null) {
      return otherwise;
    }
    if (!text.matches("[0-9]{1,10}")) {
      throw new IllegalArgumentException(
          "-D" + PREFIX + name + " must be a number of milliseconds, found: " + text);
    }
    return Duration.ofMillis(Long.parseLong(text));
  }

  private static Images images(Properties properties) {
    String file = properties.getProperty(PREFIX + "images");
    return file == null ? Images.NONE : Images.read(Path.of(file));
  }

  private static boolean flag(Properties properties, String name, boolean otherwise) {
    String text = properties.getProperty(PREFIX + name, Boolean.toString(otherwise));
    if (!text.equals("true") && !text.equals("false")) {
      throw new IllegalArgumentException(
          "-D" + PREFIX + name + " must be true or false, found: " + text);
    }
    return text.equals("true");
  }

  public static WorkloadSettings defaults() {
    return new WorkloadSettings(
        Duration.ofMinutes(4),
        Duration.ofMinutes(5),
        Duration.ZERO,
        Duration.ZERO,
        true,
        false,
        Images.NONE);
  }

  /** The same, with Pods of these images as processes. */
  public WorkloadSettings withImages(Images known) {
    return new WorkloadSettings(
        initTimeout, joinTimeout, notReadyDelay, etcdStart, deleteNodes, strictNodes, known);
  }

  /** The same for a cluster that comes with its network. */
  WorkloadSettings withLenientNodes() {
    return new WorkloadSettings(
        initTimeout, joinTimeout, notReadyDelay, etcdStart, deleteNodes, false, images);
  }
}
