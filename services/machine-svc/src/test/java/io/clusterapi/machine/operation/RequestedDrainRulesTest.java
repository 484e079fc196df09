package io.clusterapi.machine.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.clusterapi.workload.drain.DrainRules.Rule;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestedDrainRulesTest {
  private static final String RULES =
      """
      [{"drain":{"behavior":"Drain","order":-5},
        "pods":[{"selector":{"matchLabels":{"app":"db"}}},
                {"selector":{"matchLabels":{"app":"cache"}},
                 "namespaceSelector":{"matchLabels":{"team":"a"}}}]},
       {"drain":{"behavior":"WaitCompleted"},
        "pods":[{"selector":{"matchExpressions":[{"key":"job","operator":"Exists"}]}}]}]
      """;

  private final RequestedDrainRules rules = read(RULES);

  @Test
  void theFirstRuleWithAnEntryThatMatchesDecides() {
    assertThat(rules.ruleFor(Map.of("app", "db", "job", "x"), Map::of))
        .contains(new Rule(Behavior.DRAIN, -5));
    assertThat(rules.ruleFor(Map.of("job", "x"), Map::of))
        .contains(new Rule(Behavior.WAIT_COMPLETED, 0));
    assertThat(rules.ruleFor(Map.of("app", "web"), Map::of)).isEmpty();
  }

  @Test
  void bothSelectorsOfAnEntryMustMatch() {
    assertThat(rules.ruleFor(Map.of("app", "cache"), () -> Map.of("team", "a"))).isPresent();
    assertThat(rules.ruleFor(Map.of("app", "cache"), () -> Map.of("team", "b"))).isEmpty();
  }

  @Test
  void aRuleWithoutPodsIsForAll() {
    assertThat(read("[{\"drain\":{\"behavior\":\"Skip\"}}]").ruleFor(Map.of(), Map::of))
        .contains(new Rule(Behavior.SKIP, 0));
    assertThat(new RequestedDrainRules(MissingNode.getInstance()).ruleFor(Map.of(), Map::of))
        .isEmpty();
  }

  private static RequestedDrainRules read(String json) {
    try {
      return new RequestedDrainRules(Mapper.json().readTree(json));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
