package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Lookup;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The questions of a check on Azure. */
public final class AzureCheck implements CheckRules {
  private static final String IMAGE = "/storageProfile/imageReference";
  private static final String STEP = "\\w[\\w.-]*";
  private static final String COMMUNITY =
      "(?i)/CommunityGalleries/%1$s/Images/%1$s/Versions/%1$s".formatted(STEP);
  private static final String OWN =
      "(?i)/subscriptions/%1$s/resourceGroups/%1$s/providers/Microsoft\\.Compute/(images|galleries)(/%1$s)+"
          .formatted(STEP);
  private static final String MARKETPLACE =
      "/publishers/%1$s/artifacttypes/vmimage/offers/%1$s/skus/%1$s/versions/[\\d.]*\\d"
          .formatted(STEP);

  public record Login() implements Query<Boolean> {}

  /** Whether the image at a path exists, and whether the size can boot it. */
  public record Image(String path, Params.Size size) implements Query<ImageAnswer> {}

  /**
   * @param unbootable the type of the image if the size cannot boot it, else empty
   * @param alternatives other versions of a missing image, or sizes that can boot an existing one
   */
  public record ImageAnswer(boolean exists, String unbootable, List<String> alternatives) {}

  /** The subnets that a network lacks; none if the network does not exist yet. */
  public record MissingSubnets(String network, List<String> subnets)
      implements Query<List<String>> {}

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.CREDENTIALS,
            "spec.identityRef",
            "Correct the identity's tenantID, clientID or Secret"),
        cluster.account(),
        new Login(),
        "Azure accepts the credentials");
  }

  @Override
  public List<Probe<?>> rights(
      Site cluster, Parts stored, NeededRights needed, ClusterSnapshot snapshot) {
    return AzureRights.probes(cluster, needed);
  }

  @Override
  public Optional<Lookup> lookup(PartSpec spec, Site site) {
    if (spec.kind().equals(PartKeys.ZONES)) {
      return Optional.of(
          new Lookup(
              site.question(
                  Subjects.ZONE, "spec.location", "Check the region and spec.subscriptionID"),
              "the region " + Sketch.read(spec, Params.Zones.class).location(),
              true));
    }
    return Optional.of(spec)
        .filter(part -> part.kind().equals(PartKeys.SIZE))
        .map(part ->
            new Lookup(
                site.question(
                    Subjects.INSTANCE_TYPE, prefix(site) + "vmSize", "Choose another size"),
                "the size " + Sketch.read(part, Params.Size.class).size(),
                false));
  }

  private static String prefix(Site site) {
    return site.object() instanceof AzureMachine ? "spec." : "spec.template.";
  }

  @Override
  public PartOutcome assume(PartSpec spec) {
    return PartOutcome.ready(
        Sketch.ASSUMED + spec.key(),
        spec.key().equals(PartKeys.KEY_NETWORK) ? Map.of("managed", "true") : Map.of());
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    AzureCluster object = (AzureCluster) cluster.site().object();
    return cluster
        .parts()
        .ofKind(PartKeys.ZONES)
        .flatMap(part -> Stream.of(part.attribute("zones").split(",")))
        .filter(zone -> !zone.isEmpty() && !new Place(object).isInEdgeZone())
        .filter(new Place(object)::takesControlPlane)
        .toList();
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    Place place = new Place((AzureCluster) cluster.site().object());
    List<Probe<?>> probes = new ArrayList<>();
    if (cluster.created(ArmType.NETWORK.part()).findAny().isPresent()) {
      Question question =
          cluster
              .site()
              .question(
                  Subjects.NETWORK,
                  "spec.networkSpec.subnets",
                  "Create the subnets, or specify subnets that exist in the network");
      probes.add(
          Probe.of(
              question,
              cluster.site().account(),
              new MissingSubnets(
                  place.networkId(),
                  cluster
                      .all(ArmType.SUBNET.part(), Params.Document.class)
                      .map(Params.Document::id)
                      .toList()),
              missing ->
                  missing.isEmpty()
                      ? question.passed(
                          "The network %s either does not exist yet and will be created, or already has the declared subnets"
                              .formatted(place.networkName()))
                      : question.failed(
                          "The network %s exists, but does not have the subnets %s"
                              .formatted(place.networkName(), String.join(", ", missing)))));
    }
    for (Sketch sketch : machines) {
      Stream.concat(
              sketch
                  .all(ArmType.MACHINE.part(), Params.Machine.class)
                  .map(one -> one.body().at("/properties" + IMAGE)),
              sketch
                  .all(ArmType.SCALE_SET.part(), ScaleSet.class)
                  .map(one -> one.model().body().at("/properties/virtualMachineProfile" + IMAGE)))
          .forEach(reference -> probes.add(image(reference, sketch, place)));
    }
    probes.addAll(AzureQuotas.probes(cluster, machines, place.location()));
    return probes;
  }

  /** Only a path of the expected form gets the token. */
  private static Probe<?> image(JsonNode reference, Sketch sketch, Place place) {
    Site site = sketch.site();
    Question question =
        site.question(
            Subjects.IMAGE,
            prefix(site) + "image",
            "Specify another image, or choose a Kubernetes version that has a default image");
    String region =
        "/subscriptions/%s/providers/Microsoft.Compute/locations/%s"
            .formatted(place.subscription(), place.location());
    String id = reference.path("communityGalleryImageId").asText(reference.path("id").asText());
    String offer =
        "/publishers/%s/artifacttypes/vmimage/offers/%s/skus/%s/versions/%s"
            .formatted(
                reference.path("publisher").asText(),
                reference.path("offer").asText(),
                reference.path("sku").asText(),
                reference.path("version").asText());
    String name = id.isEmpty() ? offer : id;
    if (!id.matches(COMMUNITY) && !id.matches(OWN) && !offer.matches(MARKETPLACE)) {
      return Probe.of(
          question,
          site.account(),
          new Login(),
          _ ->
              question.unknown(
                  "The check cannot look up " + name,
                  "Specify an exact image version, or verify the image yourself"));
    }
    String path = (id.matches(OWN) ? "" : region) + name.replaceFirst("(?i)/versions/latest$", "");
    Params.Size size = sketch.all(PartKeys.SIZE, Params.Size.class).findFirst().orElseThrow();
    return Probe.of(
        question,
        site.account(),
        new Image(path, size),
        answer -> {
          Stream<String> others = answer.alternatives().stream();
          if (!answer.exists()) {
            return question.failed(
                "The image %s does not exist in %s".formatted(name, place.location()),
                Alternatives.describe(". The image has the versions ", others));
          }
          return answer.unbootable().isEmpty()
              ? question.passed("Found the image %s in %s".formatted(name, place.location()))
              : site.question(
                      Subjects.INSTANCE_TYPE,
                      prefix(site) + "vmSize",
                      "Choose another image or another size")
                  .failed(
                      "%s cannot boot the image %s (%s)"
                          .formatted(size.size(), name, answer.unbootable()),
                      Alternatives.suchAs(others));
        });
  }
}
