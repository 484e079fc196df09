package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.operations.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file of a protected cluster whose workers use the templates of a case's cluster. Without a
 * worker, it owns none of them.
 *
 * @param endpoint the address of its API, for a cloud that assigns none
 */
record Neighbor(FlavorFiles lender, String endpoint) {
  /** On Azure, the bootstrap template names a Secret that is generated for one cluster. */
  static boolean fits(FlavorFiles files) {
    List<ObjectNode> file = files.render(Recipe.KUBERNETES, Map.of());
    return !files.provider().equals("azure")
        && ProviderCatalog.named(files.provider()).orElseThrow().flavors().contains(files.flavor())
        && find(file, "KubeadmControlPlane").isPresent()
        && find(file, "MachineDeployment").isPresent();
  }

  String name() {
    return "next-" + lender.name();
  }

  List<ObjectNode> render(int workers, boolean protection) {
    List<ObjectNode> file =
        new ArrayList<>(
            new Recipe(lender.provider(), lender.name(), name(), Recipe.KUBERNETES, 1, workers)
                .bundle(lender.flavor(), List.of(Map.of(EndpointAddresses.VARIABLE, endpoint)))
                .objects());
    JsonNode lent =
        find(lender.render(Recipe.KUBERNETES, Map.of()), "MachineDeployment")
            .orElseThrow()
            .at("/spec/template/spec");
    ObjectNode own =
        find(file, "MachineDeployment").orElseThrow().withObject("/spec/template/spec");
    for (String reference : List.of("infrastructureRef", "bootstrap")) {
      own.set(reference, lent.get(reference));
    }
    FlavorFiles.clusterIn(file)
        .withObject("/metadata/annotations")
        .put(Protection.ANNOTATION, Boolean.toString(protection));
    return file;
  }

  private static Optional<ObjectNode> find(List<ObjectNode> file, String kind) {
    return file.stream().filter(object -> object.path("kind").asText().equals(kind)).findFirst();
  }
}
