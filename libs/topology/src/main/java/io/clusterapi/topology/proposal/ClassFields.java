package io.clusterapi.topology.proposal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.topology.explain.Origins;
import java.util.List;
import java.util.Optional;

/** Leads a finding from an object that a class makes to the field that the user has written. */
public record ClassFields(PlannedCluster planned, List<ObjectNode> made) {
  public Finding trace(Finding finding) {
    return made.stream()
        .filter(one ->
            one.path("kind").asText().equals(finding.kind())
                && one.at("/metadata/name").asText().equals(finding.name()))
        .findFirst()
        .map(object -> finding.at(source(object, finding.field())))
        .orElse(finding);
  }

  private FieldRef source(ObjectNode object, String path) {
    Origins origins =
        new Origins(planned.cluster(), planned.clusterClass(), planned.plan(), object);
    String cluster = planned.cluster().getMetadata().getName();
    List<Origins.Origin> chain = origins.of(path);
    Optional<String> variable =
        find(chain, "variable").filter(name -> name.matches("\\S+") && !name.equals("builtin"));
    Optional<String> inCluster = find(chain, "cluster").map(place -> place.replaceFirst(" .*", ""));
    if (variable.isPresent()) {
      return new FieldRef(
          "Cluster",
          cluster,
          inCluster.orElse("spec.topology.variables") + "[" + variable.get() + "]");
    }
    String className = planned.cluster().getSpec().topology.classRef.name;
    boolean sameShape = object.path("kind").asText().endsWith("Template") || path.isEmpty();
    return inCluster
        .map(place -> new FieldRef("Cluster", cluster, place))
        .or(() ->
            find(chain, "patch")
                .map(patch ->
                    new FieldRef(
                        "ClusterClass",
                        className,
                        "spec.patches[" + patch.replaceFirst(",.*", "") + "]")))
        .or(() -> find(chain, "class").map(place -> new FieldRef("ClusterClass", className, place)))
        .or(() ->
            origins
                .template()
                .map(template ->
                    template.path("metadata").has("name")
                        ? FieldRef.of(template, sameShape ? path : "spec.template." + path)
                        // Only patches give an inline template its fields.
                        : new FieldRef("ClusterClass", className, "spec.patches")))
        .orElse(new FieldRef("Cluster", cluster, "spec.topology"));
  }

  private static Optional<String> find(List<Origins.Origin> chain, String source) {
    return chain.stream()
        .filter(origin -> origin.source().equals(source))
        .map(Origins.Origin::detail)
        .findFirst();
  }
}
