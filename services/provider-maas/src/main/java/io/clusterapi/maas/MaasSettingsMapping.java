package io.clusterapi.maas;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** {@code capi.maas.*}: address and credentials of MAAS. */
@ConfigMapping(prefix = "capi.maas")
public interface MaasSettingsMapping {
  /** Address of MAAS, ending in {@code /MAAS}. */
  Optional<URI> endpoint();

  /** The provider's key, {@code consumer:token:secret}. */
  @WithName("api-key")
  Optional<String> apiKey();

  /** Time after which the outcome of an unanswered call counts as unknown. */
  @WithName("call-timeout")
  @WithDefault("30S")
  Duration callTimeout();

  /** Whether to mark a machine broken, instead of releasing it, when its deployment failed. */
  @WithName("mark-failed-broken")
  @WithDefault("true")
  boolean markFailedBroken();

  /** Whether MAAS must erase a machine's disks before anybody else gets it. */
  @WithName("erase-disks")
  @WithDefault("true")
  boolean eraseDisks();
}
