package io.clusterapi.bridge.planning;

import io.clusterapi.events.Meta;
import java.util.Map;
import java.util.Optional;

/**
 * The need of a Cluster or Machine for an object that it refers to.
 *
 * @param owner the Cluster or Machine, which becomes the controller of the object
 * @param labels the labels that the object must have
 * @param template the template to clone; empty if somebody else creates the object
 * @param paused whether the bridge must not write
 */
public record Claim(
    ObjectName object,
    Meta owner,
    Map<String, String> labels,
    Optional<Template> template,
    boolean paused,
    Demand demand) {

  public enum Demand {
    /** The owner waits for the object. */
    WANTED,
    /** The owner has the object's result, or is being deleted. A lost object is not replaced. */
    KEPT,
    /** The deletion of the owner has come to this object. */
    RELEASED
  }

  /**
   * @param resultField the owner's field for the object's result, as a JSON pointer. Once it is
   *     set, the template is not cloned again.
   */
  public record Template(ObjectName name, String resultField) {}
}
