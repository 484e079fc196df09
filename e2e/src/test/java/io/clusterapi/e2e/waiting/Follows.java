package io.clusterapi.e2e.waiting;

import io.clusterapi.waiting.Fix;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The fixing steps that a scenario follows through {@link Advice}. The scenario takes a {@link
 * FollowedFixes} as a parameter, and fails unless it has followed exactly these steps.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(FollowedFixes.Check.class)
public @interface Follows {
  Fix[] value();
}
