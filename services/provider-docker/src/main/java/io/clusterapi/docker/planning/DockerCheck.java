package io.clusterapi.docker.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import java.util.ArrayList;
import java.util.List;

/** The questions of a check on a container engine. */
public final class DockerCheck implements CheckRules {
  public record Info() implements Query<JsonNode> {}

  /**
   * @param mayPull whether the provider would pull a missing image
   */
  public record ImageState(String name, boolean present, boolean mayPull) {}

  public record NodeImage(Params.Container container) implements Query<ImageState> {}

  public record BalancerImage(Params.LoadBalancer balancer) implements Query<ImageState> {}

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.ENGINE, "", "Start the container engine, or set capi.docker.host"),
        cluster.account(),
        new Info(),
        "The container engine answers");
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    return List.of();
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    List<Probe<?>> probes = new ArrayList<>();
    cluster
        .all(PartKinds.LOAD_BALANCER, Params.LoadBalancer.class)
        .forEach(one ->
            probes.add(
                image(cluster.site(), "spec.backend.docker.loadBalancer", new BalancerImage(one))));
    for (Sketch sketch : machines) {
      sketch
          .all(PartKinds.CONTAINER, Params.Container.class)
          .forEach(one ->
              probes.add(
                  image(sketch.site(), "spec.backend.docker.customImage", new NodeImage(one))));
    }
    return probes;
  }

  private static Probe<?> image(Site site, String field, Query<ImageState> query) {
    Question question =
        site.question(Subjects.IMAGE, field, "Load or build the image, or specify another");
    return Probe.of(
        question,
        site.account(),
        query,
        image -> {
          if (image.present()) {
            return question.passed("The engine has the image " + image.name());
          }
          return image.mayPull()
              ? question.unknown(
                  "The container engine does not have the image "
                      + image.name()
                      + " yet, and would have to pull it",
                  "Pull the image, and run the check again")
              : question.failed(
                  "The engine has no image %s, and capi.docker.pull is false"
                      .formatted(image.name()));
        });
  }
}
