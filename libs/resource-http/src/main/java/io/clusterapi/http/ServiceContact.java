package io.clusterapi.http;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.model.Owner;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/** Whether this process reaches the other services, as the {@link ServiceClient} has found. */
@Singleton
class ServiceContact implements Contact {
  /** Work that needs a service calls it again within this time. */
  static final Duration NEEDED = Duration.ofMinutes(2);

  private record Failures(long first, long last) {}

  private final Function<Owner, Optional<String>> addresses;
  private final LongSupplier nanos;
  private final Map<Owner, Failures> failing = new ConcurrentHashMap<>();

  @Inject
  ServiceContact(Config config) {
    this(
        owner -> config.getOptionalValue(ServiceClient.addressKey(owner), String.class),
        System::nanoTime);
  }

  ServiceContact(Function<Owner, Optional<String>> addresses, LongSupplier nanos) {
    this.addresses = addresses;
    this.nanos = nanos;
  }

  /** Empty when the installation lacks the service. */
  Optional<String> address(Owner owner) {
    return addresses.apply(owner);
  }

  /** Notes whether a call got any answer. */
  void note(Owner owner, boolean answered) {
    if (answered) {
      failing.remove(owner);
      return;
    }
    long now = nanos.getAsLong();
    failing.merge(owner, new Failures(now, now), (before, _) -> new Failures(before.first(), now));
  }

  @Override
  public boolean knows(String peer) {
    return findOwner(peer).isPresent();
  }

  @Override
  public Set<String> doubts() {
    long now = nanos.getAsLong();
    failing.values().removeIf(failures -> now - failures.last() > NEEDED.toNanos());
    return failing.entrySet().stream()
        .filter(entry -> now - entry.getValue().first() > SILENCE.toNanos())
        .map(entry -> name(entry.getKey()))
        .collect(Collectors.toSet());
  }

  /** It only connects. A service that is too busy to answer must not look like a cut. */
  @Override
  public boolean reaches(String peer) {
    Optional<Owner> owner = findOwner(peer);
    boolean reached =
        owner.flatMap(addresses).stream()
            .flatMap(all -> Stream.of(all.split(",", -1)))
            .anyMatch(address -> connects(address.strip()));
    if (reached) {
      failing.remove(owner.get());
    }
    return reached;
  }

  /** A service that is away for all is no trouble: any tenant can name a provider that is down. */
  @Override
  public Optional<HealthIndicator.Trouble> trouble(String peer, boolean alone) {
    return alone
        ? Optional.of(
            new HealthIndicator.Trouble(
                "services",
                ("This process cannot reach %s, so another replica has taken over its work."
                        + " Check the network between this process and the unreachable service.")
                    .formatted(peer)))
        : Optional.empty();
  }

  private static boolean connects(String address) {
    try (Socket socket = new Socket()) {
      URI url = URI.create(address);
      int usual = "https".equals(url.getScheme()) ? 443 : 80;
      socket.connect(
          new InetSocketAddress(url.getHost(), url.getPort() < 0 ? usual : url.getPort()),
          (int) PROBE.toMillis());
      return true;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }

  private static Optional<Owner> findOwner(String peer) {
    return Owner.values().stream().filter(owner -> name(owner).equals(peer)).findFirst();
  }

  private static String name(Owner owner) {
    return "the service " + owner.name().toLowerCase(Locale.ROOT);
  }
}
