package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterapi.azure.planning.ImageName;
import io.clusterapi.azure.planning.ImageName.Source;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.contract.ImageContract;
import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AzureImagesTest extends ImageContract<AzureFixture> {
  private static final String IMAGE = "{\"kubernetes\":\"v1.35.3\"%s}";

  AzureImagesTest() {
    super(new AzureFixture());
  }

  @Override
  protected ImageSource source() {
    return fixture.images();
  }

  private ImageName.Lookup declared() {
    return query.parameters(ImageName.Lookup.class);
  }

  @Override
  protected ImageQuery absent() {
    return ask(declared().image().at("1.99.0"), declared().subscription());
  }

  private ImageQuery ask(ImageName image, String subscription) {
    return ImageQuery.of(
        query.account(),
        image.version().equals(ImageName.LATEST),
        image.key(),
        new ImageName.Lookup(image, subscription, declared().location()));
  }

  @Test
  void versionsAreOrderedByNumberInEveryKindOfGallery() throws Exception {
    String subscription = declared().subscription();
    Map<Source, String> definitions =
        Map.of(
            Source.COMMUNITY, "/communityGalleries/ours/images/node",
            Source.MARKETPLACE, "/publishers/us/artifacttypes/vmimage/offers/k8s/skus/node");
    for (var entry : definitions.entrySet()) {
      String versions = "azure" + entry.getValue() + "/versions/";
      publish(versions + "1.10.0", IMAGE.formatted(""));
      publish(versions + "1.9.0", IMAGE.formatted(""));
      publish(versions + "2.0.0", IMAGE.formatted(",\"regions\":[\"elsewhere\"]"));

      ImageName latest = new ImageName(entry.getKey(), entry.getValue(), ImageName.LATEST);
      assertThat(list(ask(latest, subscription)).images())
          .extracting(CloudImage::name, image -> image.created() != null)
          .containsExactly(
              tuple("node/1.10.0", entry.getKey() == Source.COMMUNITY),
              tuple("node/1.9.0", entry.getKey() == Source.COMMUNITY));
    }

    String own =
        "/subscriptions/%s/resourceGroups/g/providers/Microsoft.Compute/galleries/g/images/node"
            .formatted(subscription);
    publish("azure" + own + "/versions/1.0.0", IMAGE.formatted(""));
    publish("azure" + own + "/versions/2.0.0", IMAGE.formatted(",\"deprecated\":true"));
    publish("azure" + own + "/versions/3.0.0", IMAGE.formatted(",\"regions\":[\"elsewhere\"]"));
    assertThat(
            list(ask(new ImageName(Source.GALLERY, own, ImageName.LATEST), subscription)).images())
        .extracting(CloudImage::name, CloudImage::offered)
        .containsExactly(tuple("node/2.0.0", false), tuple("node/1.0.0", true));
    assertThatThrownBy(() -> list(ask(declared().image(), "unknown")))
        .hasMessageContaining("subscription");
  }

  @Test
  void aReferenceOfAnotherFormNeverBecomesAPath() {
    for (String id :
        new String[] {
          "/communityGalleries/g/images/../versions/1", "/communityGalleries/g/images/i?x="
        }) {
      assertThat(ImageName.of(Mapper.json().createObjectNode().put("id", id))).isEmpty();
    }
  }
}
