package io.clusterapi.catalog;

import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.schemas.ProviderNames;
import java.util.List;

/** Gives each provider of the catalog its provisioning topic. */
public final class CatalogProviderNames implements ProviderNames {
  @Override
  public List<String> names() {
    return ProviderCatalog.names();
  }
}
