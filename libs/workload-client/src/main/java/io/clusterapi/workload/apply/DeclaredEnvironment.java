package io.clusterapi.workload.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.workload.api.WorkloadException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Puts variables into a DaemonSet of the cloud so that they can be taken back. */
final class DeclaredEnvironment {
  /** Annotation with the former state of each declared variable; null if it was missing. */
  private static final String REPLACED = "capi.clusterapi.io/replaced-environment";

  private static final ObjectMapper JSON = new ObjectMapper();

  private DeclaredEnvironment() {}

  /** A copy with these variables in place of those that were declared before. */
  static DaemonSet apply(DaemonSet found, List<EnvVar> declared) {
    DaemonSet set = new DaemonSetBuilder(found).build();
    for (Container container : set.getSpec().getTemplate().getSpec().getContainers()) {
      if (container.getName().equals(set.getMetadata().getName())) {
        Map<String, EnvVar> all = new LinkedHashMap<>();
        container.getEnv().forEach(one -> all.put(one.getName(), one));
        all.putAll(readReplaced(set));
        Map<String, EnvVar> replaced = new TreeMap<>();
        declared.forEach(one -> replaced.put(one.getName(), all.get(one.getName())));
        declared.forEach(one -> all.put(one.getName(), one));
        container.setEnv(all.values().stream().filter(Objects::nonNull).toList());
        set.getMetadata()
            .getAnnotations()
            .compute(
                REPLACED,
                (_, _) -> replaced.isEmpty() ? null : JSON.valueToTree(replaced).toString());
      }
    }
    return set;
  }

  private static Map<String, EnvVar> readReplaced(DaemonSet set) {
    String text = set.getMetadata().getAnnotations().getOrDefault(REPLACED, "{}");
    try {
      return Objects.requireNonNullElse(
          JSON.readValue(text, new TypeReference<Map<String, EnvVar>>() {}), Map.of());
    } catch (JsonProcessingException _) {
      throw new WorkloadException(
          WorkloadException.Problem.OTHER,
          "The annotation %s of DaemonSet %s cannot be parsed: remove the annotation"
              .formatted(REPLACED, set.getMetadata().getName()));
    }
  }
}
