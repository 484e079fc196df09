package io.clusterapi.schemas;

import java.util.List;

/**
 * Names the providers of a build. {@link Topics} finds implementations with {@link
 * java.util.ServiceLoader}, and adds a provisioning topic for each name.
 */
public interface ProviderNames {
  List<String> names();
}
