package io.clusterapi.simulator.vsphere;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.simulator.machine.Endpoints;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineRegistry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Addresses that machines give themselves with kube-vip. vSphere has no load balancer: a machine
 * answers on the address its static pod names for as long as it runs. One election among them is
 * left out; the cluster picks one that serves.
 *
 * <p>One block of addresses stands for a load balancer that the user runs beside vSphere.
 */
final class VirtualAddresses implements Endpoints {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String KUBEADM = "/run/kubeadm/";
  private static final String BALANCED = "127.76.";
  private static final Pattern EXTERNAL_PROVIDER =
      Pattern.compile("cloud-provider\\W+(value\\W+)?external");

  private record Announced(String manifest, Optional<Address> address) {}

  record Address(String host, int port) {}

  private final MachineRegistry registry;
  private final List<Consumer<Set<String>>> callbacks = new CopyOnWriteArrayList<>();
  private final Map<String, Announced> known = new ConcurrentHashMap<>();

  VirtualAddresses(MachineRegistry registry) {
    this.registry = registry;
  }

  /** Looks at the files of the running machines: a machine writes its manifest while it boots. */
  @Override
  public Optional<Set<String>> targets(String host, int port) {
    Address asked = new Address(host, port);
    Set<String> found = new HashSet<>();
    for (Machine machine : registry.all()) {
      if (machine.cloud().equals(VSphereCloud.CLOUD)
          && registry.isRunning(machine.id())
          && (announces(machine, asked) || isBalancedAt(machine, asked))) {
        found.add(machine.id());
      }
    }
    return found.isEmpty() ? Optional.empty() : Optional.of(Set.copyOf(found));
  }

  /** The user has put each control-plane machine behind the endpoint of its cluster. */
  private static boolean isBalancedAt(Machine machine, Address asked) {
    return asked.host().startsWith(BALANCED)
        && machine.files().list(KUBEADM).stream()
            .flatMap(path -> machine.files().readText(path).stream())
            .anyMatch(text ->
                text.contains("controlPlane") && text.contains(asked.host() + ":" + asked.port()));
  }

  private boolean announces(Machine machine, Address asked) {
    for (String path : machine.files().list(MANIFESTS)) {
      String manifest = machine.files().readText(path).orElse("");
      if (manifest.contains("kube-vip")) {
        Announced last = known.get(machine.id());
        if (last == null || !last.manifest().equals(manifest)) {
          last = new Announced(manifest, read(manifest));
          known.put(machine.id(), last);
        }
        if (last.address().filter(asked::equals).isPresent()
            && findsApiServer(manifest, machine.kubernetesVersion(), () -> readKubeadm(machine))) {
          return true;
        }
      }
    }
    return false;
  }

  private static String readKubeadm(Machine machine) {
    return machine.files().list(KUBEADM).stream()
        .flatMap(path -> machine.files().readText(path).stream())
        .collect(Collectors.joining("\n"));
  }

  /**
   * From v1.29 to v1.31, a kubelet that awaits an external cloud provider gives Pods no host
   * aliases. kube-vip then needs a hosts file of its own.
   */
  static boolean findsApiServer(String manifest, String version, Supplier<String> kubeadm) {
    return !version.matches("v?1\\.(29|30|31)\\..*")
        || !manifest.contains("hostAliases")
        || manifest.contains("/etc/hosts")
        || !EXTERNAL_PROVIDER.matcher(kubeadm.get()).find();
  }

  /** kube-vip takes {@code address}, or else the older {@code vip_address}. */
  static Optional<Address> read(String manifest) {
    try {
      JsonNode pod = YAML.readTree(manifest);
      for (JsonNode container : pod.path("spec").path("containers")) {
        if (container.path("image").asText().contains("kube-vip")
            && environment(container, "cp_enable").equals("true")) {
          String port = environment(container, "port");
          String address = environment(container, "address");
          return Optional.of(
              new Address(
                  address.isEmpty() ? environment(container, "vip_address") : address,
                  port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : 6443));
        }
      }
    } catch (IOException _) {
      // A kubelet does not run a manifest it cannot read either.
    }
    return Optional.empty();
  }

  private static String environment(JsonNode container, String name) {
    for (JsonNode variable : container.path("env")) {
      if (variable.path("name").asText().equals(name)) {
        return variable.path("value").asText("");
      }
    }
    return "";
  }

  @Override
  public void onChange(Consumer<Set<String>> callback) {
    callbacks.add(callback);
  }

  void changed() {
    known.keySet().removeIf(id -> registry.find(id).isEmpty());
    callbacks.forEach(callback -> callback.accept(Set.of()));
  }
}
