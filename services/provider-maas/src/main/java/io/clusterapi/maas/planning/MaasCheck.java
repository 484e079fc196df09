package io.clusterapi.maas.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions of a check on MAAS. */
public final class MaasCheck implements CheckRules {
  private static final int READY = 4;

  public record FindUser() implements Query<User> {}

  public record User(String name, boolean administrator) {}

  /** One query for all groups, because they compete for the ready machines. */
  public record Machines(List<Filter> filters, List<String> images) implements Query<Stock> {}

  public record Filter(List<String> tags, String pool, String zone) {
    static Filter of(Params.Host host) {
      return new Filter(host.tags(), host.pool(), host.zone());
    }
  }

  /**
   * @param unknownName MAAS' words for a tag, pool or zone that it does not have
   */
  public record Listing(JsonNode machines, Optional<String> unknownName) {}

  public record Stock(
      Map<Filter, Listing> ready, Map<String, FoundImage> images, JsonNode vmHosts) {}

  public record FindImage(String name) implements Query<FoundImage> {}

  /**
   * @param mixUp why MAAS might deploy another image
   * @param architectures those for which the image is complete
   */
  public record FoundImage(
      boolean exists,
      Optional<Diagnosis> mixUp,
      List<String> architectures,
      List<String> alternatives) {
    public FoundImage withAlternatives(List<String> others) {
      return new FoundImage(exists, mixUp, architectures, others);
    }
  }

  /** The architecture of a machine or an image, such as {@code amd64} for {@code amd64/generic}. */
  public static String architectureOf(JsonNode resource) {
    return resource.path("architecture").asText().replaceFirst("/.*", "");
  }

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.CREDENTIALS, "", "Correct capi.maas.endpoint and capi.maas.api-key"),
        cluster.account(),
        new FindUser(),
        "MAAS accepts the API key");
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    List<String> domains = ((MaasCluster) cluster.site().object()).getSpec().failureDomains;
    return domains == null ? List.of() : domains;
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    List<Probe<?>> probes = new ArrayList<>();
    if (cluster.all(PartKinds.DNS_NAME, Params.DnsName.class).findAny().isPresent()) {
      probes.add(mayWriteDns(cluster.site()));
    }
    List<Params.Host> hosts = machines.stream().map(MaasCheck::host).toList();
    Machines stock =
        new Machines(
            hosts.stream().map(Filter::of).distinct().toList(),
            hosts.stream().map(Params.Host::image).distinct().toList());
    for (Sketch sketch : machines) {
      Site site = sketch.site();
      String image = host(sketch).image();
      Question ofImage =
          site.question(Subjects.IMAGE, "spec.image", "Upload the image, or specify another");
      probes.add(
          Probe.of(
              ofImage,
              site.account(),
              new FindImage(image),
              found -> judgeImage(ofImage, site, image, found)));
      Question question =
          site.question(
              Subjects.MACHINES,
              "spec",
              "Request fewer or smaller machines, or commission more in MAAS");
      probes.add(
          Probe.of(question, site.account(), stock, all -> judge(question, sketch, machines, all)));
    }
    return probes;
  }

  private static Probe<User> mayWriteDns(Site cluster) {
    Question question =
        cluster.question(
            Subjects.CREDENTIALS,
            "",
            "Set capi.maas.api-key to an administrator's key, or set spec.controlPlaneEndpoint");
    return Probe.of(
        question,
        cluster.account(),
        new FindUser(),
        user ->
            user.administrator()
                ? question.passed("The MAAS user is allowed to write DNS records")
                : question.failed(
                    "The MAAS user %s is not an administrator, so it cannot write DNS records"
                        .formatted(user.name())));
  }

  private static Finding judgeImage(Question question, Site site, String image, FoundImage found) {
    if (found.architectures().isEmpty()) {
      return question.failed(
          "Expected the image %s in MAAS, found %s"
                  .formatted(image, found.exists() ? "an incomplete upload" : "none")
              + (found.alternatives().isEmpty()
                  ? ""
                  : ". Available images include " + Complaints.list(found.alternatives())));
    }
    return found
        .mixUp()
        .map(mixUp -> Complaints.failed(question, site, mixUp))
        .orElseGet(() -> question.passed("Found the image %s in MAAS".formatted(image)));
  }

  private static Params.Host host(Sketch sketch) {
    return sketch.all(PartKinds.MACHINE, Params.Host.class).findFirst().orElseThrow();
  }

  /** Groups compete: each group that has no other candidates needs its machines from these too. */
  private static Finding judge(Question question, Sketch own, List<Sketch> groups, Stock stock) {

    Params.Host host = host(own);
    Set<String> fitting = candidates(host, stock);
    long needed = 0;
    for (Sketch other : groups) {
      Set<String> theirs = candidates(host(other), stock);
      if (other.equals(own) || (!theirs.isEmpty() && fitting.containsAll(theirs))) {
        needed += other.site().newMachines();
      }
    }
    List<String> architectures = stock.images().get(host.image()).architectures();
    String wanted =
        "%d ready machines with %s".formatted(needed, host.describeConstraints())
            + (architectures.isEmpty()
                ? ""
                : ", architecture " + String.join(" or ", architectures));
    if (fitting.size() >= needed) {
      return question.passed("Found " + wanted);
    }
    String found = "Expected %s, found %d".formatted(wanted, fitting.size());
    Optional<String> unknownName = stock.ready().get(Filter.of(host)).unknownName();
    if (unknownName.isPresent()) {
      return question
          .field()
          .failed(
              question.subject(),
              found + ". " + unknownName.get(),
              "Correct the name, or create the missing resource in MAAS");
    }
    return stock.vmHosts().valueStream().anyMatch(vmHost -> isInZone(vmHost, host))
        ? question.unknown(
            found + ". MAAS may be able to compose the missing machines on a VM host",
            "Check that the VM hosts have enough capacity for the missing machines")
        : question.failed(found);
  }

  private static boolean isInZone(JsonNode machine, Params.Host host) {
    return host.zone().isEmpty() || host.zone().equals(machine.at("/zone/name").asText());
  }

  /** An allocation measures the block device that holds the root, also if on a partition. */
  private static long rootDiskBytes(JsonNode machine) {
    return machine
        .path("blockdevice_set")
        .valueStream()
        .filter(disk ->
            Stream.concat(Stream.of(disk), disk.path("partitions").valueStream())
                .anyMatch(part -> part.at("/filesystem/mount_point").asText().equals("/")))
        .mapToLong(disk -> disk.path("size").asLong())
        .max()
        .orElse(0);
  }

  private static Set<String> candidates(Params.Host host, Stock stock) {
    // Empty for an unavailable image, which has a finding of its own.
    List<String> architectures = stock.images().get(host.image()).architectures();
    return stock
        .ready()
        .get(Filter.of(host))
        .machines()
        .valueStream()
        .filter(
            machine -> architectures.isEmpty() || architectures.contains(architectureOf(machine)))
        .filter(machine -> fits(machine, host))
        .map(machine -> machine.path("system_id").asText())
        .collect(Collectors.toSet());
  }

  private static boolean fits(JsonNode machine, Params.Host host) {
    return machine.path("status").asInt() == READY
        && machine.path("cpu_count").asInt() >= host.cpu()
        && machine.path("memory").asInt() >= host.memory()
        && (host.disk() == null || rootDiskBytes(machine) >= 1e9 * host.disk())
        && (host.pool().isEmpty() || host.pool().equals(machine.at("/pool/name").asText()))
        && isInZone(machine, host)
        && machine
            .path("tag_names")
            .valueStream()
            .map(JsonNode::asText)
            .toList()
            .containsAll(host.tags());
  }
}
