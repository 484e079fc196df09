package io.clusterapi.http.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.Patches;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and rewrites the infrastructure machines and bootstrap configurations of a namespace, at
 * the services that own them. So the owners' rules decide what may change on a running host.
 */
public final class Clones {
  private static final String CLONED_FROM = "cluster.x-k8s.io/cloned-from-name";

  /** The fields in which providers record the host. */
  private static final List<String> OF_THE_HOST =
      List.of("providerID", "instanceID", "systemID", "failureDomain");

  private final ServiceClient services;
  private final String namespace;

  /** An object is missing, or its owner refuses the change. */
  public static class Unfit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unfit(String message) {
      super(message);
    }
  }

  /** A template may be applied a moment after the object that names it. */
  public static final class MissingTemplate extends Unfit {
    private static final long serialVersionUID = 1L;

    MissingTemplate(String message) {
      super(message);
    }
  }

  Clones(ServiceClient services, String namespace) {
    this.services = services;
    this.namespace = namespace;
  }

  public Uni<ObjectNode> read(Class<? extends HasMetadata> type, String name) {
    return read(Kinds.of(type), name);
  }

  /** Reads a Machine or a MachineSet with the objects that it refers to. */
  public Uni<HookObjects> readAll(Class<? extends HasMetadata> type, String name) {
    return read(type, name)
        .chain(owner -> {
          JsonNode spec = owner.at(type == Machine.class ? "/spec" : "/spec/template/spec");
          JsonNode config = spec.at("/bootstrap/configRef");
          Uni<Optional<ObjectNode>> bootstrap =
              config.isObject()
                  ? readReferenced(config).map(Optional::of)
                  : Uni.createFrom().item(Optional.empty());
          return Uni.combine()
              .all()
              .unis(readReferenced(spec.path("infrastructureRef")), bootstrap)
              .with((host, found) -> new HookObjects(owner, host, found));
        });
  }

  /** A MachineSet that has lost a template, with templates made from one of its Machines. */
  public Uni<HookObjects> reconstructSet(String set, String machine) {
    return Uni.combine()
        .all()
        .unis(read(MachineSet.class, set), readAll(Machine.class, machine))
        .with((owner, clones) ->
            new HookObjects(
                owner,
                toTemplate(
                    clones.infrastructure(), owner.at("/spec/template/spec/infrastructureRef")),
                clones
                    .bootstrap()
                    .map(config ->
                        toTemplate(config, owner.at("/spec/template/spec/bootstrap/configRef")))));
  }

  private ObjectNode toTemplate(ObjectNode clone, JsonNode reference) {
    ObjectNode template = clone.deepCopy().retain("apiVersion");
    template
        .put("kind", reference.path("kind").asText())
        .putObject("metadata")
        .put("name", reference.path("name").asText())
        .put("namespace", namespace);
    template
        .withObject("/spec/template")
        .set("spec", clone.deepCopy().withObjectProperty("spec").remove(OF_THE_HOST));
    return template;
  }

  /** A new clone of a template, under the name of the clone that it would replace. */
  public Uni<ObjectNode> previewReplacement(ObjectNode clone, JsonNode reference) {
    return readReferenced(reference)
        .map(template -> {
          ObjectNode next = clone.deepCopy().retain("metadata");
          next.put("apiVersion", template.path("apiVersion").asText())
              .put("kind", template.path("kind").asText().replaceFirst("Template$", ""));
          return next.set("spec", template.withObject("/spec/template/spec"));
        });
  }

  /** Removes an annotation from the object of a reference, if that exists. */
  public Uni<?> removeAnnotation(JsonNode reference, String key) {
    if (!reference.isObject()) {
      return Uni.createFrom().voidItem();
    }
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/annotations").putNull(key);
    return find(kindOf(reference), reference.path("name").asText())
        .call(found -> found.isEmpty() ? Uni.createFrom().voidItem() : write(found.get(), patch));
  }

  /** The merge patch that turns a clone into the clone of a template. */
  public Uni<ObjectNode> findPatch(ObjectNode clone, String template) {
    Kind kind = kind(group(clone), clone.path("kind").asText() + "Template");
    String origin = clone.at("/metadata/annotations").path(CLONED_FROM).asText();
    if (origin.equals(template) && !group(clone).equals(Groups.BOOTSTRAP)) {
      // Templates of hosts are immutable.
      return Uni.createFrom().item(clone.objectNode());
    }
    // A KubeadmConfigTemplate may have been edited since, and no controller adds to its clones.
    Uni<Optional<ObjectNode>> before =
        origin.isEmpty() || kind.owner() == Owner.CONTROLPLANE
            ? Uni.createFrom().item(Optional.empty())
            : find(kind, origin);
    return Uni.combine()
        .all()
        .unis(before, read(kind, template))
        .with((old, next) -> computePatch(clone, old, next));
  }

  /** The object as its owner would store it as the clone of a template. */
  public Uni<ObjectNode> previewCloning(ObjectNode clone, String template) {
    return findPatch(clone, template).chain(patch -> send(clone, patch, true));
  }

  /** The object with the defaults that any write would add. */
  public Uni<ObjectNode> previewDefaults(ObjectNode clone) {
    return send(clone, clone.objectNode(), true);
  }

  public Uni<ObjectNode> write(ObjectNode clone, ObjectNode patch) {
    return send(clone, patch, false);
  }

  /**
   * The fields of the old template go, those of the new one come, and all others stay.
   *
   * @param old if empty, all fields count as the template's, except those that record the host
   */
  static ObjectNode computePatch(ObjectNode clone, Optional<ObjectNode> old, ObjectNode next) {
    ObjectNode spec = next.deepCopy().withObject("/spec/template/spec");
    addRemovals(
        old.map(template -> template.at("/spec/template/spec"))
            .orElseGet(() -> clone.deepCopy().withObjectProperty("spec").remove(OF_THE_HOST)),
        spec);
    ObjectNode patch = clone.objectNode().set("spec", spec);
    patch.withObject("/metadata/annotations").set(CLONED_FROM, next.at("/metadata/name"));
    return patch;
  }

  private static void addRemovals(JsonNode before, ObjectNode patch) {
    for (Map.Entry<String, JsonNode> field : before.properties()) {
      if (!patch.has(field.getKey())) {
        patch.putNull(field.getKey());
      } else if (patch.get(field.getKey()) instanceof ObjectNode inner) {
        addRemovals(field.getValue(), inner);
      }
    }
  }

  private Uni<ObjectNode> send(ObjectNode clone, ObjectNode patch, boolean dryRun) {
    if (clone.path("kind").asText().equals("KubeadmConfig")
        && Patches.merge(clone, patch).path("spec").isEmpty()) {
      // The clone of an empty template has an empty spec, which the API takes only as an absent
      // one.
      patch.putNull("spec");
    }
    return services
        .patch(
            kind(group(clone), clone.path("kind").asText()),
            namespace,
            clone.at("/metadata/name").asText(),
            patch,
            dryRun)
        .onFailure(ServiceClient.Failure.class)
        .transform(failure ->
            switch (failure.problem()) {
              case Refused, Forbidden -> new Unfit(failure.getMessage());
              default -> failure;
            });
  }

  private Uni<ObjectNode> readReferenced(JsonNode reference) {
    return read(kindOf(reference), reference.path("name").asText());
  }

  private Uni<ObjectNode> read(Kind kind, String name) {
    return find(kind, name)
        .map(found ->
            found.orElseThrow(() -> {
              String message = kind.kind() + " " + name + " does not exist";
              return kind.kind().endsWith("Template")
                  ? new MissingTemplate(message)
                  : new Unfit(message);
            }));
  }

  private Uni<Optional<ObjectNode>> find(Kind kind, String name) {
    return services.find(kind, kind.storageVersion(), namespace, name);
  }

  private static String group(JsonNode object) {
    return object.path("apiVersion").asText().replaceFirst("/.*", "");
  }

  private static Kind kindOf(JsonNode reference) {
    return kind(reference.path("apiGroup").asText(), reference.path("kind").asText());
  }

  private static Kind kind(String group, String name) {
    return Kinds.find(group, name)
        .filter(_ -> !ForeignKinds.isForeign(group, name))
        .orElseGet(() -> ForeignKinds.describe(group + "/" + ForeignKinds.CONTRACT_VERSION, name));
  }
}
