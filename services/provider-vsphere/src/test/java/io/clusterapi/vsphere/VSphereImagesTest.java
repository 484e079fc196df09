package io.clusterapi.vsphere;

import io.clusterapi.provider.contract.ImageContract;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;

class VSphereImagesTest extends ImageContract<VSphereFixture> {
  VSphereImagesTest() {
    super(new VSphereFixture());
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
