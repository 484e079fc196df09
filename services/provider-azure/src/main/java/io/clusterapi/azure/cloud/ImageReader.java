package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureCheck;
import io.clusterapi.azure.planning.AzureCheck.ImageAnswer;
import io.clusterapi.azure.planning.OfferedSize;
import io.clusterapi.azure.planning.SimilarSizes;
import io.clusterapi.provider.check.OptionalRead;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Locale;

/** Looks up the image of a check, and compares it with the VM size. */
record ImageReader(ArmCalls calls, Offers offers, Account account, AzureCheck.Image wanted) {
  private static final String GALLERY_API = "2023-07-03";
  private static final ImageAnswer FOUND = new ImageAnswer(true, "", List.of());

  Uni<ImageAnswer> read() {
    return calls
        .read(account, withApiVersion(wanted.path()))
        .flatMap(image -> OptionalRead.orElse(readDefinition(image).flatMap(this::compare), FOUND))
        .onFailure(failure -> failure.getCause() instanceof ArmFailure arm && arm.status() == 404)
        .recoverWithUni(() -> listVersions().map(versions -> new ImageAnswer(false, "", versions)));
  }

  /** In a gallery, generation and architecture belong to the parent of the versions. */
  private Uni<ObjectNode> readDefinition(ObjectNode image) {
    return isGalleryVersion()
        ? calls.read(account, withApiVersion(definition()))
        : Uni.createFrom().item(image);
  }

  private Uni<ImageAnswer> compare(ObjectNode image) {
    String generation = image.at("/properties/hyperVGeneration").asText("");
    String architecture = image.at("/properties/architecture").asText("");
    return offers
        .of(account, wanted.size().location())
        .map(offer -> {
          OfferedSize size = offer.sizes().get(wanted.size().size().toLowerCase(Locale.ROOT));
          if (size == null || size.boots(generation, architecture)) {
            return FOUND;
          }
          return new ImageAnswer(
              true,
              size.boots(generation, "") ? architecture : "generation " + generation,
              SimilarSizes.to(wanted.size(), offer.sizes())
                  .filter(other -> other.boots(generation, architecture))
                  .map(OfferedSize::name)
                  .toList());
        });
  }

  private Uni<List<String>> listVersions() {
    if (!isGalleryVersion()) {
      return Uni.createFrom().item(List.of());
    }
    String missing = wanted.path().replaceFirst(".*/", "");
    return OptionalRead.orElse(
            calls.readAll(account, withApiVersion(definition() + "/versions")),
            List.<ObjectNode>of())
        .map(all ->
            all.stream()
                .map(version -> version.path("name").asText())
                .filter(version -> !version.equals(missing))
                .sorted(Alternatives.nearestTo(missing))
                .toList());
  }

  private boolean isGalleryVersion() {
    return wanted.path().matches("(?i).*galleries/.*/versions/[^/]+");
  }

  private String definition() {
    return wanted.path().replaceFirst("(?i)/versions/[^/]+$", "");
  }

  /** A 404 of a proxy has no code, and one for the subscription says nothing about the image. */
  static boolean isAbsence(Throwable failure) {
    return failure.getCause() instanceof ArmFailure arm
        && arm.status() == 404
        && !List.of("HTTP 404", "SubscriptionNotFound").contains(arm.code());
  }

  static String withApiVersion(String path) {
    return path
        + "?api-version="
        + (path.matches("(?i).*galleries/.*") ? GALLERY_API : ArmType.MACHINE.apiVersion());
  }
}
