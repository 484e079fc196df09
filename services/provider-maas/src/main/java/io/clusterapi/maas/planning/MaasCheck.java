package io.clusterapi.maas.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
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
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions of a check on MAAS. */
public final class MaasCheck implements CheckRules {
  private static final int READY = 4;

  /** All machines and VM hosts that the provider's user sees. */
  public record Machines() implements Query<Stock> {}

  public record Stock(JsonNode machines, JsonNode vmHosts) {}

  public record FindImage(String name) implements Query<FoundImage> {}

  /**
   * @param mixUp why MAAS might deploy another image
   */
  public record FoundImage(boolean exists, Optional<String> mixUp) {}

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.CREDENTIALS, "", "Correct capi.maas.endpoint and capi.maas.api-key"),
        cluster.account(),
        new Machines(),
        "MAAS accepts the key");
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    List<String> domains = ((MaasCluster) cluster.site().object()).getSpec().failureDomains;
    return domains == null ? List.of() : domains;
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    List<Probe<?>> probes = new ArrayList<>();
    for (Sketch sketch : machines) {
      Site site = sketch.site();
      String image = host(sketch).image();
      Question ofImage =
          site.question(Subjects.IMAGE, "spec.image", "Upload the image, or name another");
      probes.add(
          Probe.of(
              ofImage,
              site.account(),
              new FindImage(image),
              found -> judgeImage(ofImage, site, image, found)));
      Question question =
          site.question(
              Subjects.MACHINES, "spec", "Ask for fewer or smaller machines, or commission more");
      probes.add(
          Probe.of(
              question,
              site.account(),
              new Machines(),
              all -> judge(question, sketch, machines, all)));
    }
    return probes;
  }

  private static Finding judgeImage(Question question, Site site, String image, FoundImage found) {
    if (!found.exists()) {
      return question.failed("Wanted the image %s in MAAS, found none".formatted(image));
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
    JsonNode all = stock.machines();
    Params.Host host = host(own);
    Set<String> fitting = candidates(host, all);
    long needed = 0;
    for (Sketch other : groups) {
      Set<String> theirs = candidates(host(other), all);
      if (other.equals(own) || (!theirs.isEmpty() && fitting.containsAll(theirs))) {
        needed += other.site().newMachines();
      }
    }
    String wanted =
        "%d ready machines with %d CPUs and %d MB".formatted(needed, host.cpu(), host.memory())
            + (host.disk() == null ? "" : ", a root disk of %d GB".formatted(host.disk()))
            + (host.tags().isEmpty() ? "" : ", tags " + host.tags())
            + (host.pool().isEmpty() ? "" : ", pool " + host.pool())
            + (host.zone().isEmpty() ? "" : ", zone " + host.zone());
    if (fitting.size() >= needed) {
      return question.passed("Found " + wanted);
    }
    String found = "Wanted %s, found %d".formatted(wanted, fitting.size());
    return stock.vmHosts().valueStream().anyMatch(vmHost -> isInZone(vmHost, host))
        ? question.unknown(
            found + ". MAAS may compose the others on a VM host",
            "Check that the VM hosts have room for them")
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
        .filter(
            disk ->
                Stream.concat(Stream.of(disk), disk.path("partitions").valueStream())
                    .anyMatch(part -> part.at("/filesystem/mount_point").asText().equals("/")))
        .mapToLong(disk -> disk.path("size").asLong())
        .max()
        .orElse(0);
  }

  private static Set<String> candidates(Params.Host host, JsonNode all) {
    return all.valueStream()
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
