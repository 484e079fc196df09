package io.clusterapi.simulation.kernel;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * The agent passes each read of a static field through the static method with this annotation. So
 * each process gets its own copy of a thread pool that a library keeps for the whole JVM.
 */
@Target(ElementType.METHOD)
public @interface ReplacesField {
  /** The class and the field. */
  String value();
}
