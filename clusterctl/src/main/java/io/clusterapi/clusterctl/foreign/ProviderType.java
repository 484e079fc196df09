package io.clusterapi.clusterctl.foreign;

import java.util.Locale;

/** Upstream's types of providers, without the core. */
public enum ProviderType {
  INFRASTRUCTURE("InfrastructureProvider"),
  BOOTSTRAP("BootstrapProvider"),
  CONTROL_PLANE("ControlPlaneProvider"),
  IPAM("IPAMProvider"),
  ADDON("AddonProvider"),
  RUNTIME_EXTENSION("RuntimeExtensionProvider");

  private final String title;

  ProviderType(String title) {
    this.title = title;
  }

  /** The name in clusterctl.yaml. */
  public String title() {
    return title;
  }

  /** The word in options, labels and file names, such as {@code control-plane}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether Clusters and Machines refer to its kinds, so that it needs the bridge. */
  public boolean needsBridge() {
    return this == INFRASTRUCTURE || this == BOOTSTRAP || this == CONTROL_PLANE;
  }

  String componentsFile() {
    return word() + "-components.yaml";
  }
}
