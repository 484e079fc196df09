package io.clusterapi.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The only service that writes a kind: a core service or a provider. Each owner has one instance,
 * so {@code ==} compares owners.
 */
public final class Owner implements Comparable<Owner> {
  public static final Owner CLUSTER = new Owner("cluster", "cluster-svc");
  public static final Owner MACHINE = new Owner("machine", "machine-svc");
  public static final Owner CONTROLPLANE = new Owner("controlplane", "controlplane-svc");
  public static final Owner GATEWAY = new Owner("gateway", "gateway");

  /** The bridge owns no kind, so it is not among the {@link #values}. */
  public static final Owner BRIDGE = new Owner("bridge", "bridge-svc");

  private static final Map<String, Owner> PROVIDERS = new ConcurrentHashMap<>();

  // Loaded on first use, since descriptors call this class while the catalog loads them.
  private static final class Known {
    static final List<Owner> ALL = list();

    private static List<Owner> list() {
      List<Owner> all = new ArrayList<>(List.of(CLUSTER, MACHINE, CONTROLPLANE));
      ProviderCatalog.all().forEach(provider -> all.add(provider.owner()));
      all.add(GATEWAY);
      return List.copyOf(all);
    }
  }

  private final String id;
  private final String service;

  private Owner(String id, String service) {
    this.id = id;
    this.service = service;
  }

  /** The owner of a provider's kinds. For names from outside the program, use {@link #valueOf}. */
  public static Owner provider(String name) {
    return PROVIDERS.computeIfAbsent(name, id -> new Owner(id, "provider-" + id));
  }

  /** The core services, the providers in the order of the catalog, and the gateway. */
  public static List<Owner> values() {
    return Known.ALL;
  }

  /**
   * The owner with this {@link #name}.
   *
   * @throws IllegalArgumentException when this build has no such owner
   */
  @JsonCreator
  public static Owner valueOf(String name) {
    return values().stream()
        .filter(owner -> owner.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown service %s; this build has %s".formatted(name, values())));
  }

  /** The name in settings, such as {@code machine} or {@code aws}. */
  public String id() {
    return id;
  }

  /** The service's name, such as {@code machine-svc} or {@code provider-aws}. */
  public String service() {
    return service;
  }

  /** The name in JSON, such as {@code MACHINE} or {@code AWS}. */
  @JsonValue
  public String name() {
    return id.toUpperCase(Locale.ROOT);
  }

  /** The position in {@link #values}. */
  public int ordinal() {
    return values().indexOf(this);
  }

  @Override
  public int compareTo(Owner other) {
    return Integer.compare(ordinal(), other.ordinal());
  }

  @Override
  public String toString() {
    return name();
  }
}
