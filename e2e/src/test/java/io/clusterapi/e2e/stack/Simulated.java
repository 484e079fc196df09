package io.clusterapi.e2e.stack;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that run with the whole system in their own JVM, in virtual time. Each class has a
 * simulation of its own, and gets its stack as a {@link Stack} parameter.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SimulationExtension.class)
@Tag("simulated")
public @interface Simulated {
  /** Settings of the services, each as KEY=VALUE. */
  String[] settings() default {};
}
