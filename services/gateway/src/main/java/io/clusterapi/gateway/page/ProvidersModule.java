package io.clusterapi.gateway.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.pinned.PinnedFacts;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The providers' descriptors and the known Kubernetes versions as a module of the page, with each
 * {@code page/providers/NAME.js}.
 */
final class ProvidersModule {
  static final String NAME = "model/providers.js";

  private ProvidersModule() {}

  static byte[] render() {
    List<String> names =
        ProviderCatalog.names().stream()
            .filter(name ->
                ProvidersModule.class.getResource("/page/providers/" + name + ".js") != null)
            .toList();
    ArrayNode services = Mapper.json().createArrayNode();
    ManagedService.all()
        .forEach(service ->
            services
                .addArray()
                .add(service.controlPlaneKind())
                .addObject()
                .put("takesPatch", service.takesPatch())
                .set("attachedKinds", Mapper.json().valueToTree(service.attachedKinds())));
    StringBuilder text = new StringBuilder();
    names.forEach(
        name -> text.append("import " + name + " from \"../providers/" + name + ".js\";\n"));
    text.append("export const PART_RULES = " + names + ".flat();\n");
    text.append("export const MANAGED = new Map(" + services + ");\n");
    text.append("export const OWNERS = new Map(" + listOwners() + ");\n");
    text.append("export const KUBERNETES = " + describeVersions() + ";\n");
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectNode describeVersions() {
    return Mapper.json()
        .createObjectNode()
        .put("recommended", PinnedFacts.value("kubernetes.default"))
        .set("releases", Mapper.json().valueToTree(PinnedFacts.values("kubernetes.releases")));
  }

  /** Pairs of a kind and the name of its provider. */
  private static ArrayNode listOwners() {
    ArrayNode owners = Mapper.json().createArrayNode();
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      provider.kinds().forEach(kind -> owners.addArray().add(kind.kind()).add(provider.name()));
    }
    return owners;
  }
}
