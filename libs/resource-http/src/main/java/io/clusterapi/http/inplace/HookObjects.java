package io.clusterapi.http.inplace;

import static io.clusterapi.http.inplace.HookResponse.unusable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Patches;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.ChangedPaths;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One side of a hook's request, {@code current} or {@code desired}: a Machine or a MachineSet, and
 * the two objects that it refers to.
 */
public record HookObjects(
    ObjectNode owner, ObjectNode infrastructure, Optional<ObjectNode> bootstrap) {
  private static final int MAX_NAMED = 5;

  /** The objects by their fields in a request. As upstream's, they have no status and no UID. */
  public ObjectNode toTree() {
    ObjectNode tree = owner.objectNode();
    String suffix = isOfSet() ? "Template" : "";
    tree.set(isOfSet() ? "machineSet" : "machine", trim(owner));
    tree.set("infrastructureMachine" + suffix, trim(infrastructure));
    bootstrap.ifPresent(config -> tree.set("bootstrapConfig" + suffix, trim(config)));
    return tree;
  }

  /**
   * Applies an answer's patches to these objects, and names the fields that still differ.
   *
   * @throws OperationFailure if a patch is unusable
   */
  Verdict judge(JsonNode answer, HookObjects desired) {
    String path = isOfSet() ? "spec.template.spec" : "spec";
    ObjectNode wanted = desired.toTree();
    List<String> uncovered = new ArrayList<>();
    for (Map.Entry<String, JsonNode> current : toTree().properties()) {
      String field = current.getKey();
      JsonNode patched = applyPatch(current.getValue(), answer, field + "Patch");
      ChangedPaths.between(
              comparable(field, patched, path), comparable(field, wanted.path(field), path), path)
          .forEach(
              changed -> uncovered.add(current.getValue().path("kind").asText() + " " + changed));
    }
    return new Verdict(
        uncovered.isEmpty()
            ? ""
            : "the extension cannot update these fields in place: "
                + String.join(", ", uncovered.stream().limit(MAX_NAMED).toList()));
  }

  /** The fields of a response that may hold a patch. */
  List<String> patchFields() {
    return isOfSet()
        ? List.of(
            "machineSetPatch", "infrastructureMachineTemplatePatch", "bootstrapConfigTemplatePatch")
        : List.of("machinePatch", "infrastructureMachinePatch", "bootstrapConfigPatch");
  }

  private boolean isOfSet() {
    return owner.path("kind").asText().equals("MachineSet");
  }

  private static ObjectNode trim(ObjectNode object) {
    ObjectNode sent = object.deepCopy().retain("apiVersion", "kind", "metadata", "spec");
    sent.withObjectProperty("metadata").retain("name", "namespace", "labels", "annotations");
    return sent;
  }

  /** A Machine's other fields never change, or reach it without an extension. */
  private static JsonNode comparable(String field, JsonNode object, String path) {
    JsonNode spec = object.at("/" + path.replace('.', '/')).deepCopy();
    if (field.startsWith("machine") && spec instanceof ObjectNode machine) {
      machine.retain("version", "failureDomain");
    }
    dropEmptyLists(spec);
    return spec;
  }

  /**
   * Go's types drop them, and so do the patches made from those. Only empty taints have a meaning.
   */
  private static void dropEmptyLists(JsonNode node) {
    node.forEach(HookObjects::dropEmptyLists);
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .removeIf(field ->
              field.getValue().isNull()
                  || (field.getValue().isArray()
                      && field.getValue().isEmpty()
                      && !field.getKey().equals("taints")));
    }
  }

  private static JsonNode applyPatch(JsonNode object, JsonNode answer, String field) {
    try {
      JsonNode patch =
          Mapper.json()
              .readTree(Base64.getDecoder().decode(answer.path(field).path("patch").asText("")));
      if (patch.isMissingNode() || patch.isNull()) {
        return object;
      }
      return switch (answer.path(field).path("patchType").asText()) {
        case "JSONPatch" -> Patches.json(object, patch);
        case "JSONMergePatch" -> Patches.merge(object, patch);
        default -> throw unusable(field + ".patchType: expected JSONPatch or JSONMergePatch");
      };
    } catch (IOException | IllegalArgumentException _) {
      // The parser's message quotes the patch, which may hold keys.
      throw unusable(field + ".patch: expected JSON in Base64");
    } catch (ApiFailure e) {
      throw unusable(field + ".patch: " + e.getMessage());
    }
  }
}
