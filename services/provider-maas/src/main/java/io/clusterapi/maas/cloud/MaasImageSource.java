package io.clusterapi.maas.cloud;

import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Tells whether MAAS has a complete upload of the image that a template names. */
public final class MaasImageSource implements ImageSource {
  private final ImageCatalog images;

  public MaasImageSource(MaasClient maas) {
    this.images = new ImageCatalog(maas);
  }

  @Override
  public Uni<Found> list(ImageQuery query) {
    String name = query.label();
    return images
        .find(query.account(), name)
        .map(found ->
            new Found(
                name,
                found.architectures().isEmpty()
                    ? List.of()
                    : List.of(new CloudImage(name, name, null, true))));
  }
}
