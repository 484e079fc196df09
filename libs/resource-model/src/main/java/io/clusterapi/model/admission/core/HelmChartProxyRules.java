package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.conversion.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Sets upstream's defaults, and refuses the options that the embedded Helm lacks. */
public final class HelmChartProxyRules implements Rules {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String SEGMENT = "[\\w~+-][\\w.~+-]*+";
  private static final String URL =
      "(https?|oci)://([A-Za-z0-9.-]++|\\[[0-9a-fA-F:]++])(:\\d{1,5})?(/" + SEGMENT + ")*+/?";
  private static final int LONGEST_RELEASE_NAME = 53;
  private static final int LONGEST_LABEL = 63;
  private static final int LONGEST_TIMEOUT_SECONDS = 3600;
  private static final Map<String, String> UNSUPPORTED =
      new TreeMap<>(
          Map.of(
              "disableHooks", "disable the hooks in the chart's values",
              "dependencyUpdate", "package the chart with its dependencies",
              "takeOwnership", "add Helm's ownership label and annotations to the existing objects",
              "options", "read the notes of the subcharts in the chart's source files instead",
              "install.includeCRDs", "leave skipCRDs unset to install the chart's CRDs",
              "upgrade.recreate",
                  "to restart the Pods, change one of their annotations in the chart's values",
              "uninstall.description",
                  "put the description of the uninstall in an annotation instead"));

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if ("".equals(object.at("/spec/namespace").textValue())) {
      Trees.put(object, "spec.namespace", "default");
    }
    Trees.setDefault(object, "spec.namespace", "default");
    Trees.setDefault(object, "spec.options.timeout", "10m0s");
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Selectors.check(Trees.at(object, "spec.clusterSelector"), "spec.clusterSelector", problems);
    String url = Trees.text(object, "spec.repoURL");
    if (!url.isEmpty() && !url.matches(URL)) {
      problems.forbidden(
          "spec.repoURL",
          "must be https://HOST/PATH or oci://HOST/PATH, without credentials, a query or dot"
              + " segments; put credentials in spec.credentials");
    }
    checkNames(object, problems);
    checkOptions(object, problems);
    checkAdoption(object, problems);
    for (String field :
        List.of("spec.credentials.secret.namespace", "spec.tlsConfig.caSecret.namespace")) {
      String namespace = Trees.text(object, field);
      if (!namespace.isEmpty() && !namespace.equals(Trees.text(object, "metadata.namespace"))) {
        problems.invalid(
            field,
            namespace,
            "must be the same as this HelmChartProxy's namespace; copy the Secret into that namespace");
      }
    }
    if (existing.filter(old -> isOnce(old) != isOnce(object)).isPresent()) {
      problems.forbidden(
          "spec.reconcileStrategy", "field is immutable; create another HelmChartProxy");
    }
  }

  private static boolean isOnce(ObjectNode object) {
    return Trees.text(object, "spec.reconcileStrategy").equals("InstallOnce");
  }

  private static void checkNames(ObjectNode object, Problems problems) {
    checkForm(
        object,
        "spec.chartName",
        SEGMENT + "(/" + SEGMENT + ")*+",
        "a chart's name, such as cilium",
        problems);
    checkForm(
        object,
        "spec.version",
        "[\\w.+*^~<>=!|, -]+",
        "a version or a range, such as 1.2.3 or ~1.2",
        problems);
    checkForm(object, "spec.namespace", LABEL, "a namespace's name, such as kube-system", problems);
    checkForm(
        object,
        "spec.releaseName",
        LABEL + "(\\." + LABEL + ")*+",
        "a name in lower case, such as cert-manager",
        problems);
    String name = Trees.text(object, "metadata.name");
    if (name.length() > LONGEST_LABEL) {
      problems.invalid(
          "metadata.name", name, "must have at most 63 characters, since it becomes a label");
    } else if (name.length() > LONGEST_RELEASE_NAME
        && Trees.text(object, "spec.releaseName").isEmpty()) {
      problems.required(
          "spec.releaseName",
          "must be set, because metadata.name is longer than the 53 characters that Helm allows in"
              + " a release name");
    }
  }

  private static void checkAdoption(ObjectNode object, Problems problems) {
    checkGeneratedAdoption(object, problems);
    JsonNode predecessor = object.at("/metadata/annotations").path(ReleaseAdoption.REPLACES);
    if (predecessor.isTextual()
        && (predecessor.asText().length() > LONGEST_LABEL
            || !predecessor.asText().matches(LABEL + "(\\." + LABEL + ")*+")
            || predecessor.equals(object.at("/metadata/name")))) {
      problems.invalid(
          "metadata.annotations[" + ReleaseAdoption.REPLACES + "]",
          predecessor,
          "must be the name of one other HelmChartProxy in this namespace");
    }
  }

  /** A Cluster can have this annotation too. */
  static void checkGeneratedAdoption(ObjectNode object, Problems problems) {
    JsonNode generated = object.at("/metadata/annotations").path(ReleaseAdoption.ADOPT_GENERATED);
    if (generated.isTextual() && !generated.asText().matches("true|false")) {
      problems.invalid(
          "metadata.annotations[" + ReleaseAdoption.ADOPT_GENERATED + "]",
          generated,
          "must be true or false");
    }
  }

  private static void checkForm(
      ObjectNode object, String field, String form, String wanted, Problems problems) {
    String text = Trees.text(object, field);
    if (!text.isEmpty() && !text.matches(form)) {
      problems.invalid(field, text, "must be " + wanted);
    }
  }

  private static void checkOptions(ObjectNode object, Problems problems) {
    UNSUPPORTED.forEach((option, remedy) -> {
      JsonNode value = Trees.at(object, "spec.options." + option);
      if (value.booleanValue() || (value.isTextual() && !value.asText().isEmpty())) {
        problems.forbidden(
            "spec.options." + option,
            "the built-in Helm does not support this option; remove it, and " + remedy);
      }
    });
    String timeout = Trees.text(object, "spec.options.timeout");
    int seconds = Durations.parse(timeout).orElse(0);
    if (seconds < 1 || seconds > LONGEST_TIMEOUT_SECONDS) {
      problems.invalid(
          "spec.options.timeout", timeout, "must be a duration from 1s to 1h, such as 5m");
    }
  }
}
