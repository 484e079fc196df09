package io.clusterapi.benchmarks.copies;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.copies.Identity.Copy;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Pem;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The original in the simulator's folder: its AWS resources, its machine and its API server. */
final class SimulatorFiles {
  private static final String API_SERVER = "/instances/0/api";

  private final Path world;
  private final Path machine;
  private final Path workload;

  /** The JSON of each resource, without its sequence number and its opening brace. */
  private final List<String> resources = new ArrayList<>();

  private final List<ObjectNode> machineFiles;
  private final String state;
  private final String objects;
  private final CertificateAuthority authority;
  private long sequence;

  /** The folder must hold just one cluster, with one machine. */
  SimulatorFiles(Path folder) throws IOException {
    this.world = folder.resolve("world.jsonl");
    this.machine = findOnlyEntry(folder.resolve("machines"));
    this.workload = findOnlyEntry(folder.resolve("workload/clusters"));
    this.machineFiles = readLines(machine.resolve("files.jsonl"));
    this.state = Files.readString(workload.resolve("cluster.json"));
    this.objects = Files.readString(workload.resolve("objects.jsonl"));
    this.authority =
        CertificateAuthority.read(
            readOnMachine("/etc/kubernetes/pki/ca.crt"),
            readOnMachine("/etc/kubernetes/pki/ca.key"));
    readResources();
  }

  private static Path findOnlyEntry(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.findFirst().orElseThrow();
    }
  }

  private static List<ObjectNode> readLines(Path file) throws IOException {
    return Mapper.json()
        .readerFor(ObjectNode.class)
        .<ObjectNode>readValues(Files.readAllBytes(file))
        .readAll();
  }

  private String readOnMachine(String path) {
    JsonNode file =
        machineFiles.stream()
            .filter(each -> each.path("path").asText().equals(path))
            .findFirst()
            .orElseThrow();
    return new String(
        Base64.getDecoder().decode(file.path("content").asText()), StandardCharsets.UTF_8);
  }

  private void readResources() throws IOException {
    Map<String, ObjectNode> latest = new LinkedHashMap<>();
    for (JsonNode transaction : readLines(world)) {
      for (JsonNode change : transaction.path("changes")) {
        sequence = Math.max(sequence, change.path("sequence").asLong());
        latest.put(change.path("type") + "/" + change.path("id"), (ObjectNode) change);
      }
    }
    for (ObjectNode resource : latest.values()) {
      if (resource.path("cloud").asText().equals("aws") && resource.remove("sequence") != null) {
        resources.add(resource.toString().substring(1));
      }
    }
  }

  /** The text of all AWS resources. */
  String cloud() {
    return String.join("\n", resources);
  }

  String address() throws IOException {
    return Mapper.json().readTree(state).path("host").asText();
  }

  /** The copies' Nodes have this UID too. */
  String nodeUid() throws IOException {
    return readLines(workload.resolve("objects.jsonl")).stream()
        .filter(line -> line.path("key").asText().startsWith("/nodes/"))
        .findFirst()
        .orElseThrow()
        .at("/object/metadata/uid")
        .asText();
  }

  /** The simulator's own ID of the cluster. */
  String workloadId() {
    return workload.getFileName().toString();
  }

  void write(List<Copy> copies) throws IOException, CertificateParsingException {
    for (Copy copy : copies) {
      write(copy);
    }
  }

  private void write(Copy copy) throws IOException, CertificateParsingException {
    StringBuilder lines = new StringBuilder();
    for (String resource : resources) {
      lines.append("{\"changes\":[{\"sequence\":").append(++sequence).append(',');
      lines.append(copy.rename(resource)).append("]}\n");
    }
    Files.writeString(world, lines, StandardOpenOption.APPEND);

    Files.writeString(createSibling(machine, copy).resolve("files.jsonl"), renameFiles(copy));
    Path cluster = createSibling(workload, copy);
    Files.writeString(cluster.resolve("objects.jsonl"), copy.rename(objects));
    Files.writeString(cluster.resolve("cluster.json"), renameState(copy));
  }

  private static Path createSibling(Path folder, Copy copy) throws IOException {
    return Files.createDirectory(
        folder.resolveSibling(copy.rename(folder.getFileName().toString())));
  }

  private String renameFiles(Copy copy) {
    StringBuilder lines = new StringBuilder();
    for (ObjectNode file : machineFiles) {
      ObjectNode renamed = file.deepCopy();
      if (file.has("content")) {
        renamed.put("content", copy.renameBase64(file.path("content").asText()));
      }
      lines.append(renamed).append('\n');
    }
    return lines.toString();
  }

  /** The API server needs a certificate for the copy's address. */
  private String renameState(Copy copy) throws IOException, CertificateParsingException {
    JsonNode renamed = Mapper.json().readTree(copy.rename(state));
    ObjectNode server = renamed.withObject(API_SERVER);
    List<String> names =
        Pem.certificate(server.path("certificate").asText()).getSubjectAlternativeNames().stream()
            .map(name -> copy.rename((String) name.get(1)))
            .toList();
    CertificateAuthority.Issued issued =
        authority.issue(
            "CN=kube-apiserver",
            CertificateAuthority.Use.BOTH,
            names,
            Duration.ofDays(365),
            Instant.now());
    server.put("certificate", issued.certificate()).put("key", Pem.toPkcs8(issued.key()));
    return renamed.toString();
  }
}
