package io.clusterapi.e2e.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.waiting.Fix;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The fixing steps that have helped in one test. */
public final class FollowedFixes {
  private final Set<Fix> helped = EnumSet.noneOf(Fix.class);

  void add(Fix fix) {
    helped.add(fix);
  }

  /** Keeps {@link Follows} true, on which {@link FixCoverageTest} relies. */
  static final class Check implements ParameterResolver, AfterEachCallback {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == FollowedFixes.class;
    }

    @Override
    public FollowedFixes resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return of(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
      if (context.getExecutionException().isEmpty()) {
        assertThat(of(context).helped)
            .as("the steps that the test has followed")
            .containsOnly(context.getRequiredTestMethod().getAnnotation(Follows.class).value());
      }
    }

    private static FollowedFixes of(ExtensionContext context) {
      return context
          .getStore(ExtensionContext.Namespace.create(Check.class))
          .computeIfAbsent(context.getUniqueId(), _ -> new FollowedFixes(), FollowedFixes.class);
    }
  }
}
