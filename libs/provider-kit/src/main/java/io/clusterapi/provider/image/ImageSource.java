package io.clusterapi.provider.image;

import io.smallrye.mutiny.Uni;
import java.util.List;

/** Reads the images of one cloud. */
@FunctionalInterface
public interface ImageSource {
  /** Of a provider that makes no {@link ImageQuery}. */
  ImageSource NONE =
      _ -> Uni.createFrom().failure(new IllegalStateException("the provider lists no images"));

  /**
   * @param key the same in every region and account that searches for the same images
   * @param images the newest comes first
   */
  record Found(String key, List<CloudImage> images) {}

  /** Finds no image only if the cloud says that there is none. Anything else is a failure. */
  Uni<Found> list(ImageQuery query);
}
