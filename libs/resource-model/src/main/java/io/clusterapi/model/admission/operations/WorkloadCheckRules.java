package io.clusterapi.model.admission.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.model.conversion.Durations;
import java.util.Optional;

/** The rules of a WorkloadCheck, except for its expressions, which cluster-svc compiles. */
public final class WorkloadCheckRules implements Rules {
  private static final String API_VERSION = "([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*";

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Selectors.check(Trees.at(object, "spec.clusterSelector"), "spec.clusterSelector", problems);
    checkDuration(object, "spec.stableFor", 0, 30 * 60, "0s to 30m, such as 2m", problems);
    checkDuration(
        object, "spec.correctionsAfter", 60, 30 * 86_400, "1m to 30d, such as 1h", problems);
    JsonNode rules = object.at("/spec/rules");
    for (int i = 0; i < rules.size(); i++) {
      checkRule(rules.path(i), "spec.rules[" + i + "]", problems);
    }
  }

  private static void checkDuration(
      ObjectNode object, String path, int least, int most, String range, Problems problems) {
    String text = Trees.text(object, path);
    if (!text.isEmpty()
        && Durations.parse(text).filter(seconds -> seconds >= least && seconds <= most).isEmpty()) {
      problems.invalid(path, text, "must be a duration from " + range);
    }
  }

  private static void checkRule(JsonNode rule, String path, Problems problems) {
    String apiVersion = rule.path("apiVersion").asText();
    if (!apiVersion.isEmpty() && !apiVersion.matches(API_VERSION)) {
      problems.invalid(
          path + ".apiVersion", apiVersion, "must be an API version, such as v1 or apps/v1");
    }
    String kind = rule.path("kind").asText();
    if (CheckRule.holdsCredentials(apiVersion, kind)) {
      problems.forbidden(
          path + ".kind",
          "a WorkloadCheck does not read Secrets or tokens; check the object that uses them instead");
    } else if (!kind.isEmpty() && !kind.matches("[A-Z][A-Za-z0-9]*")) {
      problems.invalid(path + ".kind", kind, "must be a kind as in a manifest, such as Deployment");
    }
    String namespace = rule.path("namespace").asText();
    if (!namespace.isEmpty()) {
      Names.dnsLabel(namespace)
          .ifPresent(why -> problems.invalid(path + ".namespace", namespace, why));
    }
    String name = rule.path("name").asText();
    if (!name.matches("[-A-Za-z0-9._:@]*")) {
      problems.invalid(
          path + ".name",
          name,
          "must be the name of one object; to match several, use " + path + ".selector");
    } else if (!name.isEmpty() && !namespace.isEmpty() && rule.path("minObjects").asInt() > 1) {
      problems.invalid(
          path + ".minObjects",
          rule.path("minObjects"),
          "must be 0 or 1, because the rule selects a single object by name");
    }
    Selectors.check(rule.path("selector"), path + ".selector", problems);
  }
}
