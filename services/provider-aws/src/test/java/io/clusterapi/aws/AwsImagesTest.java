package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.Params;
import io.clusterapi.provider.contract.ImageContract;
import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import org.junit.jupiter.api.Test;

class AwsImagesTest extends ImageContract<AwsFixture> {
  AwsImagesTest() {
    super(new AwsFixture());
  }

  @Override
  protected ImageSource source() {
    return fixture.images(run.surroundings());
  }

  @Override
  protected ImageQuery absent() {
    return named("ami-0123456789abcdef0");
  }

  private ImageQuery named(String id) {
    return ImageQuery.of(query.account(), false, id, new Params.Image(id, "", "", "", "", ""));
  }

  @Test
  void deprecatedDeletedAndEksImagesAreToldApart() throws Exception {
    CloudImage first = list(query).images().getFirst();
    publish("aws/" + first.name() + "1", "{\"kubernetes\":\"v1.35.3\",\"deprecated\":true}");

    assertThat(list(query).images()).map(CloudImage::offered).containsExactly(false, true);
    assertThat(list(named(first.id())).images()).containsExactly(first);
    publish("aws/" + first.name(), null);
    assertThat(list(named(first.id())).images()).isEmpty();

    String untested = "amazon-eks-node-al2023-x86_64-standard-1.35-v29990101";
    publish("aws/" + untested, "{\"kubernetes\":\"v1.35.3\",\"owner\":\"602401143452\"}");
    Params.Image eks = new Params.Image(null, "", "", "", "1.35.0", "t3.large", "AmazonLinux2023");
    assertThat(list(ImageQuery.of(query.account(), true, "EKS", eks)).images())
        .as("only what EKS has recommended is offered")
        .hasSize(2)
        .allMatch(image -> image.offered() != image.name().equals(untested));
  }
}
