package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.maas.planning.MaasCheck;
import io.clusterapi.maas.planning.MaasCheck.FoundImage;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.Recent;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The images of MAAS. It lists and deploys an image from the start of its upload, and shows only in
 * the single resource whether the upload is complete.
 */
final class ImageCatalog {
  private static final int KEPT = 1_000;
  private static final int SUGGESTIONS = 5;
  private static final Duration RETRY = Duration.ofSeconds(20);

  private final MaasClient maas;

  /** By resource ID. A resource keeps its complete set of files during an update. */
  private final Set<String> complete =
      Collections.synchronizedSet(Collections.newSetFromMap(new Recent<>(KEPT)));

  private final Map<String, List<String>> lastRequired =
      Collections.synchronizedMap(new Recent<>(KEPT));

  ImageCatalog(MaasClient maas) {
    this.maas = maas;
  }

  /** The image's architectures. Fails with a retry while MAAS cannot deploy exactly this image. */
  Uni<List<String>> require(Account account, String name) {
    return find(account, name)
        .invoke(found -> rejectUnusable(Image.parse(name), found))
        .map(FoundImage::architectures)
        .invoke(architectures -> lastRequired.put(name, architectures));
  }

  /** The last result of {@link #require}, without another call if there is one. */
  Uni<List<String>> recall(Account account, String name) {
    List<String> known = lastRequired.get(name);
    return known == null ? require(account, name) : Uni.createFrom().item(known);
  }

  private static void rejectUnusable(Image image, FoundImage found) {
    if (!found.exists() || found.mixUp().isPresent()) {
      throw OperationFailure.throttled(
          "InvalidRequest",
          "spec.image: "
              + found
                  .mixUp()
                  .map(Diagnosis::message)
                  .orElse(
                      "MAAS has no image %s: upload it, or specify another image in a new template"
                          .formatted(image)),
          RETRY);
    }
    if (found.architectures().isEmpty()) {
      throw OperationFailure.throttled(
          "NotYetPossible",
          "spec.image: the image %s is incomplete in MAAS: wait for its upload, or repeat the upload"
              .formatted(image),
          RETRY);
    }
  }

  Uni<FoundImage> find(Account account, String name) {
    return list(account).flatMap(all -> find(account, Image.parse(name), all));
  }

  private Uni<FoundImage> find(Account account, Image image, JsonNode all) {
    List<Image> images = Image.parseAll(all);
    return architectures(account, image, all)
        .map(usable ->
            new FoundImage(images.contains(image), image.findMixUp(images), usable, List.of()));
  }

  /** Like {@link #find}, with some usable images if this one is unavailable. */
  Uni<FoundImage> findOrSuggest(Account account, String name) {
    Image image = Image.parse(name);
    return list(account)
        .flatMap(all ->
            find(account, image, all)
                .flatMap(found ->
                    found.architectures().isEmpty()
                        ? suggest(account, image, all).map(found::withAlternatives)
                        : Uni.createFrom().item(found)));
  }

  private Uni<List<String>> suggest(Account account, Image wanted, JsonNode all) {
    List<Image> images = Image.parseAll(all);
    List<Image> nearest =
        images.stream()
            .filter(other -> !other.equals(wanted) && !other.isBootLoader())
            .sorted(Comparator.comparingInt(wanted::similarity).reversed())
            .filter(other -> other.findMixUp(images).isEmpty())
            .limit(SUGGESTIONS)
            .toList();
    return Multi.createFrom()
        .iterable(nearest)
        .select()
        .when(other -> architectures(account, other, all).map(usable -> !usable.isEmpty()))
        .map(Image::toString)
        .collect()
        .asList();
  }

  private Uni<JsonNode> list(Account account) {
    return maas.get(account, "Listing images", "boot-resources/", Form.NONE);
  }

  /** Those with a complete resource. An Ubuntu release has one resource for each kernel. */
  private Uni<List<String>> architectures(Account account, Image image, JsonNode all) {
    Map<String, List<String>> resources = idsByArchitecture(all, image::equals);
    // MAAS rejects the whole allocation if it has no Ubuntu to boot one of the architectures.
    Set<String> bootable =
        idsByArchitecture(all, other -> other.system().equals("ubuntu")).keySet();
    if (!Collections.disjoint(resources.keySet(), bootable)) {
      resources.keySet().retainAll(bootable);
    }
    return Multi.createFrom()
        .iterable(resources.keySet())
        .select()
        .when(architecture -> isAnyComplete(account, resources.get(architecture)))
        .collect()
        .asList();
  }

  private static Map<String, List<String>> idsByArchitecture(
      JsonNode all, Predicate<Image> wanted) {
    Map<String, List<String>> ids = new TreeMap<>();
    for (JsonNode resource : all) {
      if (wanted.test(Image.parse(resource.path("name").asText()))) {
        ids.computeIfAbsent(MaasCheck.architectureOf(resource), _ -> new ArrayList<>())
            .add(resource.path("id").asText());
      }
    }
    return ids;
  }

  private Uni<Boolean> isAnyComplete(Account account, List<String> ids) {
    Uni<Boolean> any = Uni.createFrom().item(ids.stream().anyMatch(complete::contains));
    for (String id : ids) {
      any = any.flatMap(found -> found ? Uni.createFrom().item(true) : isComplete(account, id));
    }
    return any;
  }

  private Uni<Boolean> isComplete(Account account, String id) {
    return LimitedCalls.absentIfUnknown(
            maas.get(account, "Reading image " + id, "boot-resources/" + id + "/", Form.NONE))
        .map(resource -> {
          if (resource != null
              && resource
                  .path("sets")
                  .valueStream()
                  .anyMatch(set -> set.path("complete").asBoolean())) {
            complete.add(id);
          }
          return complete.contains(id);
        });
  }
}
