package io.clusterapi.simulator.maas;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.World;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the simulated MAAS has from the start: zones, pools, tags, domains, images, machines. */
final class Inventory {
  static final Scope SCOPE = new Scope(MaasCloud.CLOUD, "maas", "");
  static final String MACHINE = "machine";

  static final List<String> ZONES = List.of("default", "az2", "az3");
  static final List<String> POOLS = List.of("default", "spare");
  static final List<String> DOMAINS = List.of("maas", "maas.example.internal");
  static final String CONTROL_PLANE = "control-plane";
  static final String WORKER = "worker";

  /** Machines with this tag fail every deployment. */
  static final String FAULTY = "faulty";

  static final List<String> TAGS = List.of(CONTROL_PLANE, WORKER, FAULTY);

  private static final String ALPHABET = "abcdefghkmnpqrstwxy3468";
  private static final String MACHINE_DOMAIN = "maas.example.internal";
  private static final int FAULTY_MACHINES = 2;

  private static final String IMAGE = "ubuntu-2404-kube-v1.%d.%d";
  private static final String KUBERNETES = "-kube-";

  /** Custom images with a kubeadm of the version in their name, made with image-builder. */
  private static final List<String> IMAGES = images();

  /** Images of other systems. They have no kubeadm, and two of them share a series. */
  private static final List<String> SYSTEMS =
      List.of("ubuntu/noble", "centos/8", "rhel/8", "rhel/9.4");

  static final long ROOT_DISK_BYTES = 214_748_000_000L;
  private static final long DATA_DISK_BYTES = 2_000_000_000_000L;

  private Inventory() {}

  private static List<String> images() {
    List<String> images = new ArrayList<>();
    for (int minor = 28; minor <= 37; minor++) {
      for (int patch = 0; patch < 16; patch++) {
        images.add(IMAGE.formatted(minor, patch));
      }
    }
    images.add("ubuntu-2204-kube-v1.35.10");
    return List.copyOf(images);
  }

  /** The names of the preinstalled images. A custom image has no system in its name. */
  static List<String> bootResources() {
    return Stream.concat(SYSTEMS.stream(), IMAGES.stream()).toList();
  }

  static String system(String image) {
    return image.contains("/") ? image.substring(0, image.indexOf('/')) : "custom";
  }

  static String series(String image) {
    return image.substring(image.indexOf('/') + 1);
  }

  /** Empty for an image without kubeadm. */
  static String kubernetesVersion(String image) {
    return image.contains(KUBERNETES)
        ? image.substring(image.indexOf(KUBERNETES) + KUBERNETES.length())
        : "";
  }

  /** Puts the machines into the racks, once. */
  static void install(World world, int machines) {
    world.write(transaction -> {
      if (transaction.list(SCOPE, MACHINE).isEmpty()) {
        for (int i = 0; i < machines + FAULTY_MACHINES; i++) {
          ObjectNode shown = machine(i, i < machines ? tag(i) : FAULTY);
          transaction.create(SCOPE, MACHINE, systemId(i), shown, object("deployments", 0));
        }
      }
      return null;
    });
  }

  private static String tag(int number) {
    return number % 2 == 0 ? CONTROL_PLANE : WORKER;
  }

  // Zones change every second machine, so that each role has machines in all of them.
  static ObjectNode machine(int number, String tag) {
    String zone = ZONES.get(number / 2 % ZONES.size());
    String hostname = "node-" + String.format("%03d", number + 1);
    String pool = tag.equals(FAULTY) ? "spare" : "default";
    return object(
        "system_id",
        systemId(number),
        "hostname",
        hostname,
        "fqdn",
        hostname + "." + MACHINE_DOMAIN,
        "domain",
        object("name", MACHINE_DOMAIN),
        "zone",
        object("id", ZONES.indexOf(zone) + 1, "name", zone),
        "pool",
        object("id", POOLS.indexOf(pool), "name", pool),
        "cpu_count",
        8,
        "memory",
        16384,
        "storage",
        (ROOT_DISK_BYTES + DATA_DISK_BYTES) / 1e6,
        "blockdevice_set",
        array(disk("sda", ROOT_DISK_BYTES, "/"), disk("sdb", DATA_DISK_BYTES, "/data")),
        "architecture",
        "amd64/generic",
        "tag_names",
        array(tag),
        "status",
        Status.READY.code(),
        "status_name",
        Status.READY.text(),
        "status_message",
        "",
        "power_state",
        "off",
        "ip_addresses",
        array(),
        "owner",
        "",
        "owner_data",
        object(),
        "osystem",
        "",
        "distro_series",
        "",
        "resource_uri",
        "/MAAS/api/2.0/machines/" + systemId(number) + "/");
  }

  static ObjectNode disk(String name, long bytes, String mountPoint) {
    ObjectNode partition = object("filesystem", object("mount_point", mountPoint));
    return object("name", name, "size", bytes, "partitions", array(partition));
  }

  /** Six characters, as MAAS makes them of a number. */
  static String systemId(int number) {
    StringBuilder id = new StringBuilder();
    // A step that shares no factor with the number of all ids gives each machine its own.
    long value = (number + 1) * 7_368_787L;
    for (int i = 0; i < 6; i++) {
      id.insert(0, ALPHABET.charAt((int) (value % ALPHABET.length())));
      value /= ALPHABET.length();
    }
    return id.toString();
  }

  /** The address that a deployed machine gets, unless it is reserved. */
  static String address(String hostname) {
    int number = Integer.parseInt(hostname.substring("node-".length()));
    return "10.31." + number / 250 + "." + (number % 250 + 1);
  }
}
