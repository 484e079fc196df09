package io.clusterapi.e2e.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.waiting.Fix;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** A new fixing step needs a scenario. */
class FixCoverageTest {
  private static final List<String> PACKAGES =
      List.of("io.clusterapi.e2e.waiting", "io.clusterapi.e2e.fault.input");

  @Test
  void aScenarioFollowsEveryFixingStep() {
    Set<Fix> untested = EnumSet.allOf(Fix.class);
    for (String name : PACKAGES) {
      for (Class<?> type :
          ReflectionSupport.findAllClassesInPackage(
              name, _ -> true, className -> className.endsWith("Test"))) {
        for (Method method : type.getDeclaredMethods()) {
          if (method.isAnnotationPresent(Test.class) && method.isAnnotationPresent(Follows.class)) {
            List.of(method.getAnnotation(Follows.class).value()).forEach(untested::remove);
          }
        }
      }
    }

    assertThat(untested)
        .as("steps that no test in %s declares with @Follows; see FixingStepsTest", PACKAGES)
        .isEmpty();
  }
}
