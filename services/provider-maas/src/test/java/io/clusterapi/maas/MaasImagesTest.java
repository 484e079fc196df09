package io.clusterapi.maas;

import io.clusterapi.provider.contract.ImageContract;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;

class MaasImagesTest extends ImageContract<MaasFixture> {
  MaasImagesTest() {
    super(new MaasFixture());
  }

  @Override
  protected ImageSource source() {
    return fixture.images();
  }

  @Override
  protected ImageQuery absent() {
    return new ImageQuery(query.account(), false, "deleted-image", query.parameters());
  }
}
