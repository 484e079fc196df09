package io.clusterapi.model.runtime;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Registers a runtime extension: an HTTPS server that hooks into Clusters with a topology. */
@Group(Groups.RUNTIME)
@Version(Groups.V1BETA2)
@Kind("ExtensionConfig")
@Plural("extensionconfigs")
@Singular("extensionconfig")
@ShortNames("ext")
@Categories(Groups.CATEGORY)
public class ExtensionConfig extends CustomResource<ExtensionConfigSpec, ExtensionConfigStatus> {
  /** Names a Secret as {@code namespace/name}. Its {@code ca.crt} becomes the {@code caBundle}. */
  public static final String INJECT_CA = Groups.RUNTIME + "/inject-ca-from-secret";

  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected ExtensionConfigSpec initSpec() {
    return null;
  }

  @Override
  protected ExtensionConfigStatus initStatus() {
    return null;
  }
}
