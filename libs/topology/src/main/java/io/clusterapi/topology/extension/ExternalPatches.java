package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec.Patch;
import io.clusterapi.planning.ChildNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The questions of one plan to its extensions, and their answers. A plan makes no call: it notes
 * the templates that lack an answer and ends with {@link Unanswered}. Its caller makes the calls
 * and plans again.
 */
public final class ExternalPatches {
  private final ClusterClass clusterClass;
  private final Map<String, Call> open = new LinkedHashMap<>();
  private final Map<String, Call> validations = new LinkedHashMap<>();

  /** By the name of the patch and the UID of the item. */
  private final Map<List<String>, List<JsonNode>> answers = new HashMap<>();

  /** Null until the extension has answered. */
  private UpgradeRoute route;

  /**
   * A template that an extension is asked about.
   *
   * @param holder the object that will refer to it, in the form of {@code holderReference}
   * @param global the variables of the Cluster, {@code builtin} among them
   * @param variables the same with the overrides and builtin variables of the template's part
   */
  public record Item(
      ObjectNode holder, ObjectNode template, ObjectNode global, ObjectNode variables) {
    public Item withTemplate(ObjectNode patched) {
      return new Item(holder, patched, global, variables);
    }

    String uid() {
      return ChildNames.token(holder.toString());
    }
  }

  /** A call for the patch of this name, which is empty for GenerateUpgradePlan. */
  public record Call(String patch, String handler, Hook hook, ObjectNode request) {
    /** The part of the class that causes the call. */
    public String describeCause() {
      return patch.isEmpty() ? "spec.upgrade of the class" : "patch " + patch;
    }
  }

  /** Ends a plan, or one part of it, that needs the answer of an extension. */
  public static final class Unanswered extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unanswered() {
      super(
          "the topology cannot be planned until a runtime extension responds", null, false, false);
    }
  }

  public ExternalPatches(ClusterClass clusterClass) {
    this.clusterClass = clusterClass;
  }

  /**
   * The items of the extension's answer for a template.
   *
   * @throws Unanswered after it has noted the question
   */
  public List<JsonNode> findAnswer(Patch patch, Item item) {
    List<JsonNode> answer = answers.get(List.of(patch.name, item.uid()));
    if (answer == null) {
      Call call =
          open.computeIfAbsent(
              patch.name,
              _ ->
                  newCall(
                      patch, patch.external.generatePatchesExtension, Hook.GeneratePatches, item));
      addItem(call, item).put("uid", item.uid());
      throw new Unanswered();
    }
    return answer;
  }

  /**
   * The extension's route for the upgrade.
   *
   * @throws Unanswered after it has noted the question
   */
  public UpgradeRoute findRoute(String handler, ObjectNode request) {
    if (route == null) {
      open.put("", new Call("", handler, Hook.GenerateUpgradePlan, request));
      throw new Unanswered();
    }
    return route;
  }

  /** The calls for the noted questions, one for each patch. The next plan begins afresh. */
  public List<Call> takeCalls() {
    List<Call> calls = List.copyOf(open.values());
    open.clear();
    validations.clear();
    return calls;
  }

  /**
   * Keeps the answer to a call. A template that it leaves out stays as it is.
   *
   * @throws ExtensionFailure if it patches a template that the call lacks, or has an unsafe route
   */
  public void accept(Call call, JsonNode answer) {
    if (call.hook() == Hook.GenerateUpgradePlan) {
      route = UpgradeRoute.read(call.request(), answer);
      return;
    }
    Map<String, List<JsonNode>> byUid = new HashMap<>();
    call.request()
        .path("items")
        .forEach(item -> byUid.put(item.path("uid").asText(), new ArrayList<>()));
    for (JsonNode item : answer.path("items")) {
      List<JsonNode> patches = byUid.get(item.path("uid").asText());
      if (patches == null) {
        throw new ExtensionFailure(
            "items[].uid: expected the uid of an item in the request, found \""
                + Answers.shorten(item.path("uid").asText())
                + "\"");
      }
      patches.add(item);
    }
    byUid.forEach((uid, patches) -> answers.put(List.of(call.patch(), uid), patches));
  }

  /** Notes a template with all its patches, for an extension to check. */
  public void submit(Patch patch, Item item) {
    addItem(
        validations.computeIfAbsent(
            patch.name,
            _ ->
                newCall(
                    patch, patch.external.validateTopologyExtension, Hook.ValidateTopology, item)),
        item);
  }

  /** The calls that check the templates of a finished plan. */
  public List<Call> listValidations() {
    return List.copyOf(validations.values());
  }

  /** A request with the settings of the patch. */
  public static ObjectNode newRequest(Hook hook, Patch patch) {
    ObjectNode request = hook.newRequest();
    if (patch.external.settings != null) {
      request.set("settings", Mapper.valueToTree(patch.external.settings));
    }
    return request;
  }

  private Call newCall(Patch patch, String handler, Hook hook, Item first) {
    ObjectNode request = newRequest(hook, patch);
    request.set("variables", listVariables(first.global(), patch.name));
    return new Call(patch.name, handler, hook, request);
  }

  /** An item carries only the variables that differ from those of the Cluster. */
  private ObjectNode addItem(Call call, Item item) {
    ObjectNode own = item.variables().objectNode().setAll(item.variables());
    own.set("builtin", item.variables().path("builtin").<ObjectNode>deepCopy().without("cluster"));
    own.properties()
        .removeIf(variable -> variable.getValue().equals(item.global().get(variable.getKey())));
    if (own.path("builtin").isEmpty()) {
      own.remove("builtin");
    }
    ObjectNode template = item.template().deepCopy();
    SentAnnotations.trim(
        template
            .withObjectProperty("metadata")
            .retain("name", "namespace", "labels", "annotations"));
    ObjectNode entry = call.request().withArrayProperty("items").addObject();
    entry.set("holderReference", item.holder());
    entry.set("object", template);
    entry.set("variables", listVariables(own, call.patch()));
    return entry;
  }

  private ArrayNode listVariables(ObjectNode variables, String patch) {
    Set<String> hidden = ClassVariables.findHidden(clusterClass, patch);
    ArrayNode list = variables.arrayNode();
    variables
        .propertyStream()
        .filter(variable -> !hidden.contains(variable.getKey()))
        .forEach(variable ->
            list.addObject().put("name", variable.getKey()).set("value", variable.getValue()));
    return list;
  }
}
