package io.clusterapi.maas.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartState;
import java.util.List;

/** Parameters of each kind of part, as they are stored. */
public final class Params {
  private Params() {}

  /**
   * A name in the DNS of MAAS.
   *
   * @param fqdn the name
   * @param addresses addresses of the machines, sorted
   * @param hosts system IDs of those machines, sorted; empty if an earlier release or upstream
   *     chose the addresses
   */
  public record DnsName(
      String fqdn,
      List<String> addresses,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> hosts) {
    public DnsName {
      hosts = hosts == null ? List.of() : List.copyOf(hosts);
      addresses = addresses == null ? List.of() : List.copyOf(addresses);
    }

    static DnsName of(PartState part) {
      try {
        return Mapper.json().readValue(part.parameters(), DnsName.class);
      } catch (JsonProcessingException e) {
        throw new IllegalStateException(
            "parameters of cloud resource " + part.key() + " are unreadable", e);
      }
    }
  }

  /**
   * A machine to allocate and deploy.
   *
   * @param disk minimum disk size in GB; null for any
   * @param pool resource pool; empty for any
   * @param zone availability zone; empty for any
   * @param inMemory whether the system runs from memory
   * @param secret Secret with the bootstrap data
   * @param machine name of the MaasMachine, shown to users of MAAS
   */
  public record Host(
      int cpu,
      int memory,
      Integer disk,
      String pool,
      String zone,
      List<String> tags,
      String image,
      boolean inMemory,
      String namespace,
      String secret,
      String cluster,
      String machine) {

    public String describeConstraints() {
      return "%d CPUs and %d MB".formatted(cpu, memory)
          + (disk == null ? "" : ", a root disk of %d GB".formatted(disk))
          + (tags.isEmpty() ? "" : ", tags " + tags)
          + (pool.isEmpty() ? "" : ", pool " + pool)
          + (zone.isEmpty() ? "" : ", zone " + zone);
    }
  }

  /** The Node of a machine. Everything else about it comes from the machine's part. */
  public record Node(String cluster) {}
}
