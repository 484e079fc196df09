package io.clusterapi.vsphere;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** {@code capi.vsphere.*}: addresses and credentials of vCenters. */
@ConfigMapping(prefix = "capi.vsphere")
public interface VSphereSettingsMapping {
  /**
   * Address used for every vCenter, for example that of the simulator; by default each one's own.
   */
  Optional<URI> endpoint();

  /** Namespace of the Secrets of VSphereClusterIdentities. */
  @WithName("identity-namespace")
  @WithDefault("capv-system")
  String identityNamespace();

  /** Account for clusters that name no identity. */
  Optional<String> username();

  /** Password of that account. */
  Optional<String> password();

  /**
   * The vCenters to which that account and those of VSphereClusterIdentities may log in, separated
   * by commas; {@code *} allows any.
   */
  Optional<String> servers();

  /**
   * Whether a vCenter without thumbprint needs a certificate from an authority that the JDK trusts.
   */
  @WithName("verify-certificates")
  @WithDefault("true")
  boolean verifyCertificates();

  /** Time after which the outcome of an unanswered call counts as unknown. */
  @WithName("call-timeout")
  @WithDefault("30S")
  Duration callTimeout();
}
