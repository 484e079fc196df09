package io.clusterapi.model.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Warns of an accepted edit that does not reach what already runs. */
public final class LateEdits {
  private static final String OF_TOPOLOGY = "topology.cluster.x-k8s.io/owned";
  private static final String KUBEADM = "/spec/kubeadmConfigSpec";
  private static final String MACHINE = "/spec/template/spec";
  private static final String ONLY_NEW = "this edit applies only to new Machines";

  private final JsonNode object;
  private final JsonNode old;
  private final List<String> warnings = new ArrayList<>();

  private LateEdits(JsonNode object, JsonNode old) {
    this.object = object;
    this.old = old;
  }

  public static List<String> warnings(JsonNode object, JsonNode old) {
    LateEdits edits = new LateEdits(object, old);
    String kind = old.path("kind").asText();
    if (kind.endsWith("ConfigTemplate") || kind.endsWith("MachineTemplate")) {
      edits.checkTemplate();
    } else if (kind.equals("Cluster") && edits.isPast("infrastructureProvisioned")) {
      edits.warnIfChanged(
          "/spec/clusterNetwork/apiServerPort",
          "editing apiServerPort does not change the port of the existing endpoint or API servers,"
              + " so restore the earlier value");
    } else if (kind.equals("KubeadmControlPlane") && edits.isPast("controlPlaneInitialized")) {
      edits.checkControlPlane();
    } else if (kind.endsWith("Cluster") && old.has("status")) {
      edits.warnIfChanged("/spec/failureDomains", ONLY_NEW);
      edits.warnIfChanged("/spec/failureDomainSelector", ONLY_NEW);
    }
    if (old.at("/status/replicas").asInt() > 0) {
      edits.warnIfChanged("/spec/machineNaming/template", ONLY_NEW);
      if (kind.equals("MachineDeployment")) {
        edits.checkReferences();
        edits.warnIfChanged("/spec/selector", "existing MachineSets keep their selector");
      }
    }
    return edits.warnings;
  }

  /** Only the kind and the name of a template start a rollout. */
  private void checkReferences() {
    String config = MACHINE + "/bootstrap/configRef";
    for (String reference : List.of(config, MACHINE + "/infrastructureRef")) {
      if (!isChanged(reference + "/kind") && !isChanged(reference + "/name")) {
        warnIfChanged(reference + "/apiGroup", ONLY_NEW);
      }
    }
    if (object.at(config).isObject() && !isChanged(config)) {
      warnIfChanged(MACHINE + "/bootstrap/dataSecretName", ONLY_NEW);
    }
  }

  /** A Cluster owns the templates of its Machines. A topology rolls out its own. */
  private void checkTemplate() {
    if (old.at("/metadata/ownerReferences").findValuesAsText("kind").contains("Cluster")
        && !old.at("/metadata/labels").has(OF_TOPOLOGY)) {
      warnIfChanged(
          "/spec/template",
          ONLY_NEW
              + ". To replace the existing Machines, refer to a template with a new name, or run:"
              + " clusterctl rollout restart machinedeployment/NAME");
    }
  }

  private void checkControlPlane() {
    String init = KUBEADM + "/initConfiguration/";
    String join = KUBEADM + "/joinConfiguration/";
    Stream.of(object, old)
        .flatMap(one -> one.at(KUBEADM + "/initConfiguration").propertyStream())
        .map(Map.Entry::getKey)
        .distinct()
        .filter(field -> !isChanged(join + field) && !isChanged(join + "controlPlane/" + field))
        .forEach(field ->
            warnIfChanged(
                init + field,
                "this initConfiguration field is used only when the cluster is created or restored."
                    + " Machines that join later use joinConfiguration"));
    warnIfChanged(join + "discovery", ONLY_NEW);
  }

  private boolean isPast(String milestone) {
    return old.at("/status/initialization").path(milestone).asBoolean();
  }

  private boolean isChanged(String pointer) {
    return !object.at(pointer).equals(old.at(pointer));
  }

  private void warnIfChanged(String pointer, String consequence) {
    if (isChanged(pointer)) {
      warnings.add(
          "%s %s: %s: %s"
              .formatted(
                  old.path("kind").asText(),
                  old.at("/metadata/name").asText(),
                  pointer.substring(1).replace('/', '.'),
                  consequence));
    }
  }
}
