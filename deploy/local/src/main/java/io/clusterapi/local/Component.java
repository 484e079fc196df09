package io.clusterapi.local;

import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.ProviderSimulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A component of the local stack. Each has one instance, so {@code ==} compares components. Their
 * natural order is the display order.
 */
public final class Component implements Comparable<Component> {
  public static final Component KAFKA = new Component("kafka", Role.BASE, 19092, null);
  public static final Component POSTGRES = new Component("postgres", Role.BASE, 15432, null);
  public static final Component SIMULATOR = new Component("simulator", Role.CLOUD, 14566, null);
  public static final Component CLUSTER = service(Owner.CLUSTER, 18081);
  public static final Component MACHINE = service(Owner.MACHINE, 18082);
  public static final Component CONTROL_PLANE = service(Owner.CONTROLPLANE, 18083);

  /** Runs only beside a host cluster, so no stack has it by default. */
  public static final Component BRIDGE = service(Owner.BRIDGE, 18089);

  public static final Component GATEWAY = service(Owner.GATEWAY, 16443);

  private static final List<Component> ALL =
      Stream.of(
              Stream.of(KAFKA, POSTGRES, SIMULATOR, CLUSTER, MACHINE, CONTROL_PLANE),
              ProviderCatalog.all().stream()
                  .map(provider -> service(provider.owner(), provider.port())),
              Stream.of(BRIDGE, GATEWAY))
          .flatMap(components -> components)
          .toList();

  /** The role of a component, which decides the order of starting and stopping. */
  public enum Role {
    /** Stores and exchanges the data of the others: starts first, stops last. */
    BASE,
    /** The simulated clouds; absent with real ones. */
    CLOUD,
    /** A service of the project. */
    SERVICE
  }

  private final String name;
  private final Role role;
  private final int defaultPort;
  private final Optional<Owner> owner;

  private Component(String name, Role role, int defaultPort, Owner owner) {
    this.name = name;
    this.role = role;
    this.defaultPort = defaultPort;
    this.owner = Optional.ofNullable(owner);
  }

  private static Component service(Owner owner, int defaultPort) {
    return new Component(owner.service(), Role.SERVICE, defaultPort, owner);
  }

  /** All components, in display order. */
  public static List<Component> values() {
    return ALL;
  }

  /** The service of a provider, such as {@code aws}. */
  public static Component provider(String infrastructure) {
    return named("provider-" + infrastructure)
        .orElseThrow(() -> new IllegalArgumentException("there is no provider " + infrastructure));
  }

  /** The name for users. */
  public String id() {
    return name;
  }

  public Role role() {
    return role;
  }

  /** The default port. */
  public int defaultPort() {
    return defaultPort;
  }

  /** The setting for its port. */
  public String portSetting() {
    return "capi.local." + name + ".port";
  }

  /**
   * The infrastructure that it provides, such as {@code aws}; empty for components of every stack.
   * Providers run only when needed: each takes 250 MB, and 2.5 s of CPU at its start.
   */
  public Optional<String> infrastructure() {
    return descriptor().map(ProviderDescriptor::name);
  }

  Optional<ProviderDescriptor> descriptor() {
    return owner.flatMap(ProviderCatalog::of);
  }

  /** The provider's settings for its simulated cloud; empty for other components. */
  Optional<ProviderSimulation> simulation() {
    return descriptor().flatMap(ProviderDescriptor::simulation);
  }

  /**
   * The infrastructures that {@code all} stands for, in display order: those with a simulated
   * cloud. {@link ProviderCatalog#names} has the others too.
   */
  public static List<String> infrastructures() {
    return simulatedStack().stream()
        .flatMap(component -> component.infrastructure().stream())
        .toList();
  }

  /** All components but those that need real servers: the bridge, and some providers. */
  public static List<Component> simulatedStack() {
    return ALL.stream()
        .filter(component -> component != BRIDGE)
        .filter(component -> component.descriptor().isEmpty() || component.simulation().isPresent())
        .toList();
  }

  /** The services of {@link #simulatedStack}. */
  public static List<Component> simulatedStackServices() {
    return simulatedStack().stream().filter(component -> component.role == Role.SERVICE).toList();
  }

  /** The setting with which other services learn its address; empty when none needs it. */
  Optional<String> addressKey() {
    return owner
        .filter(known -> known != Owner.GATEWAY)
        .map(known -> "capi.services." + known.id() + ".url");
  }

  /** The component with that name. */
  public static Optional<Component> named(String name) {
    return ALL.stream().filter(component -> component.name.equals(name)).findFirst();
  }

  /** All services of the project. */
  public static List<Component> services() {
    return ALL.stream().filter(component -> component.role == Role.SERVICE).toList();
  }

  /** The position in {@link #values}. */
  public int ordinal() {
    return ALL.indexOf(this);
  }

  @Override
  public int compareTo(Component other) {
    return Integer.compare(ordinal(), other.ordinal());
  }

  @Override
  public String toString() {
    return name;
  }
}
