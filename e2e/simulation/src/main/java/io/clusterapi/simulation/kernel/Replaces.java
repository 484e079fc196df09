package io.clusterapi.simulation.kernel;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * The agent sends the calls of a method to the static method with this annotation. That method has
 * the same parameters, after the receiver if there is one. Its own calls are not redirected.
 */
@Target(ElementType.METHOD)
public @interface Replaces {
  /** The class and the method, such as {@code java.lang.System.nanoTime}. */
  String value();

  /** Only classes whose names begin with this text are redirected. */
  String callers() default "";

  /** Whether the replacement takes the name of the calling class as its last parameter. */
  boolean withCaller() default false;
}
