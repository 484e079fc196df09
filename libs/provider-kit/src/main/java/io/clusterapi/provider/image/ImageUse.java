package io.clusterapi.provider.image;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.ImagePin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * How one machine or pool uses images. Pure.
 *
 * @param listing empty until the cloud has answered or failed in this process
 * @param pin empty if the Cluster is not pinned
 * @param booted the known images of its instances, by their IDs
 * @param launch the ID of the image that an existing pool gives new instances, if that is fixed
 * @param user its template, or the pool, as "Kind name"
 * @param identified false while an instance runs whose image is not recorded yet
 */
public record ImageUse(
    ImageQuery query,
    Optional<ImageListing> listing,
    Optional<ImagePin> pin,
    Map<String, BootedImage> booted,
    Optional<String> launch,
    String user,
    boolean identified) {
  /** The attribute of an instance's part that has the ID of its image. */
  public static final String ATTRIBUTE = "image";

  public static ImageUse of(
      HasMetadata object,
      ImageQuery query,
      Optional<ImagePin> pin,
      Optional<String> launch,
      String user,
      ClusterSnapshot snapshot) {
    return new ImageUse(
        query,
        snapshot.observation(ImageListing.class, query.observationKey()),
        pin,
        BootedImage.byId(object.getMetadata().getAnnotations()),
        launch,
        user,
        true);
  }

  /** The same use with an account whose answers mean nothing for the cluster. */
  public ImageUse unreadable(String why) {
    ImageListing none = new ImageListing(null, List.of(), Set.of(), why);
    return new ImageUse(query, Optional.of(none), pin, booted, launch, user, true);
  }

  /** The same use while an instance runs whose image is not recorded yet. */
  public ImageUse unidentified() {
    boolean failing = listing.map(ImageListing::failure).isPresent();
    return new ImageUse(query, listing, pin, booted, launch, user, failing || !query.pinnable());
  }

  /** The key of the lookup. Before the first listing, an instance may know it. */
  Optional<String> key() {
    return listing
        .map(ImageListing::key)
        .or(() -> booted.values().stream().map(BootedImage::lookup).findFirst());
  }

  /** The name of the pinned image. */
  Optional<String> pinned() {
    return key()
        .filter(_ -> query.pinnable())
        .flatMap(key -> pin.map(found -> found.images().get(key)));
  }

  /** The listing, if the cloud has ever answered. */
  private Optional<ImageListing> answer() {
    return listing.filter(found -> found.key() != null);
  }

  /** Whether no read is still to come. */
  public boolean isAnswered() {
    return listing
        .filter(found -> found.failure() != null || expected().stream().allMatch(found::covers))
        .isPresent();
  }

  /**
   * Whether a report has nothing to say until an instance boots: no problem, and no pin needs it.
   */
  public boolean canWaitForBoot() {
    return identified
        && booted.isEmpty()
        && pin.isEmpty()
        && answer().filter(found -> found.failure() == null).isPresent()
        && findLoss().isEmpty();
  }

  public ImageChoice choose() {
    if (pin.isEmpty() || !query.pinnable()) {
      return ImageChoice.FREE;
    }
    return pinned()
        .flatMap(name -> listing.flatMap(all -> all.find(name)))
        .map(found -> new ImageChoice(found.id(), null))
        .orElseGet(() -> new ImageChoice(null, describeObstacle()));
  }

  private String describeObstacle() {
    if (listing.map(ImageListing::failure).isPresent()) {
      return ("The cluster uses images that a RolloutPolicy pins, but the provider cannot list the"
              + " images that match %s: %s")
          .formatted(query.label(), listing.get().failure());
    }
    if (isAwaitingPin()) {
      return ("Waiting for the RolloutPolicy to pin one of the images that match %s; see status.images"
              + " of the RolloutPolicy for the reason")
          .formatted(query.label());
    }
    return findLoss().orElse("Waiting for the list of images that match " + query.label());
  }

  private boolean isAwaitingPin() {
    return pinned().isEmpty() && answer().filter(found -> !found.images().isEmpty()).isPresent();
  }

  /** Why a new instance would find no image; empty if it would, or if that is unknown. */
  Optional<String> findLoss() {
    if (answer().isEmpty()) {
      return Optional.empty();
    }
    ImageListing found = answer().get();
    if (!query.pinnable()) {
      return Optional.of(
              ("The image %s does not exist, so no instance can be created from it: specify another"
                      + " image in the template")
                  .formatted(query.label()))
          .filter(_ -> found.images().isEmpty());
    }
    if (pinned().isPresent()) {
      return pinned()
          .filter(found.absent()::contains)
          .map(
              "The pinned image %s does not exist in the cluster's region, so no instance can be created from it: publish it there, or add it to spec.images.skip of the RolloutPolicy"
                  ::formatted);
    }
    if (launch.isPresent()) {
      return launch
          .filter(found.absent()::contains)
          .map(
              "The image %s of the pool does not exist, so no instance can be created from it: specify another image in the pool"
                  ::formatted);
    }
    return Optional.of(
            ("No image matches %s, so no instance can be created: publish one, or specify another"
                    + " image in the template")
                .formatted(query.label()))
        .filter(_ -> found.images().stream().noneMatch(CloudImage::offered));
  }

  /** Names the image of an instance; empty while that is unknown. */
  private Optional<BootedImage> identify(String id) {
    return answer()
        .flatMap(found -> found.find(id).map(image -> new BootedImage(found.key(), image.name())))
        .or(() -> Optional.ofNullable(booted.get(id)))
        .or(() ->
            answer()
                .filter(found -> query.pinnable() ? found.covers(id) : id.equals(query.label()))
                .map(found -> new BootedImage(found.key(), id)));
  }

  /** The names of this lookup's images that instances have booted. */
  List<String> inUse() {
    return booted.values().stream()
        .filter(image -> key().filter(image.lookup()::equals).isPresent())
        .map(BootedImage::name)
        .toList();
  }

  /** The images whose presence a report needs. */
  private Set<String> expected() {
    Set<String> all = new HashSet<>();
    if (query.pinnable()) {
      all.addAll(inUse());
      pinned().or(this::launch).ifPresent(all::add);
    }
    return all;
  }

  /**
   * Records the images of the instances on the planner's copy, and requests the listing.
   *
   * @param running the IDs of the images that the instances booted; empty while that is unknown
   * @param needed whether an instance is to be created
   */
  public Effect follow(HasMetadata object, Optional<Set<String>> running, boolean needed) {
    Map<String, BootedImage> named = new TreeMap<>();
    Set<String> expected = new HashSet<>();
    for (String id : running.orElse(booted.keySet())) {
      identify(id).ifPresentOrElse(image -> named.put(id, image), () -> expected.add(id));
    }
    if (!named.equals(booted)) {
      RolloutAnnotations.write(
          object,
          RolloutAnnotations.BOOTED_IMAGES,
          named.isEmpty() ? null : new BootedImage.All(named));
    }
    expected.addAll(new ImageUse(query, listing, pin, named, launch, user, true).expected());
    return new Effect.Observe(
        object.getMetadata().getUid(),
        ImageWatchRequest.NAME,
        new ImageWatchRequest(
            query,
            query.pinnable() ? Set.copyOf(expected) : Set.of(),
            needed && choose().waits() && (pinned().isPresent() || !isAwaitingPin()),
            listing.isEmpty()));
  }
}
