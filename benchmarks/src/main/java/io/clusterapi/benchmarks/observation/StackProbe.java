package io.clusterapi.benchmarks.observation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a stack's usage from outside: from the kernel, the database, the broker, the services'
 * metrics and the simulator.
 */
public final class StackProbe implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PATIENCE_MILLIS = 30_000;

  private final BenchStack stack;
  private final Connection database;
  private final Admin broker;

  public StackProbe(BenchStack stack) throws SQLException {
    this.stack = stack;
    this.database = DriverManager.getConnection(stack.jdbcUrl());
    this.broker =
        Admin.create(
            Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                "127.0.0.1:" + stack.port(Component.KAFKA)));
  }

  /** Reads all counters. */
  public Reading read() {
    try {
      return new Reading(
          System.nanoTime() / 1e9,
          cpu(),
          journal(),
          records(),
          number("select pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')"),
          number("select xact_commit from pg_stat_database where datname = current_database()"),
          counters(),
          calls());
    } catch (SQLException | IOException e) {
      throw new IllegalStateException("Cannot read what the stack has used: " + e.getMessage(), e);
    }
  }

  /** Bytes of the tables and indexes of all services. */
  public double databaseBytes() {
    try {
      return number("select pg_database_size(current_database())");
    } catch (SQLException e) {
      throw new IllegalStateException("Cannot read the database's size: " + e.getMessage(), e);
    }
  }

  /** The number of Clusters that are available. A list of 10,000 would fill this JVM's heap. */
  public int countAvailable() throws SQLException {
    return countWithCondition("Available", "True");
  }

  /** The number of Clusters whose condition has this status. */
  public int countWithCondition(String type, String status) throws SQLException {
    ObjectNode pattern = JSON.createObjectNode();
    pattern.withArray("/status/conditions").addObject().put("type", type).put("status", status);
    return countClusters("object::jsonb @> ?::jsonb", pattern.toString());
  }

  /** The number of Clusters with an annotation that contains this text. */
  public int countAnnotatedClusters(String key, String text) throws SQLException {
    return countClusters(
        "strpos(object::jsonb -> 'metadata' -> 'annotations' ->> ?, ?) > 0", key, text);
  }

  private int countClusters(String condition, String... values) throws SQLException {
    try (PreparedStatement query =
        database.prepareStatement(
            "select count(*) from cluster_svc.resource where kind = 'Cluster.cluster.x-k8s.io' and "
                + condition)) {
      for (int i = 0; i < values.length; i++) {
        query.setString(i + 1, values[i]);
      }
      try (ResultSet row = query.executeQuery()) {
        row.next();
        return row.getInt(1);
      }
    }
  }

  /** The locks that the services hold in the database, each with the session that holds it. */
  public Set<String> locks() throws SQLException {
    Set<String> locks = new TreeSet<>();
    try (Statement statement = database.createStatement();
        ResultSet found =
            statement.executeQuery(
                "select concat_ws('/', pid, classid, objid) from pg_locks where locktype = 'advisory' and mode = 'ExclusiveLock' and granted")) {
      while (found.next()) {
        locks.add(found.getString(1));
      }
    }
    return locks;
  }

  /** Seconds of CPU by component. */
  public Map<String, Double> cpu() {
    Map<String, Double> cpu = new TreeMap<>();
    for (Component component : stack.components()) {
      cpu.put(component.id(), ProcessUse.cpuSeconds(stack.pid(component)));
    }
    cpu.put(
        Reading.SELF,
        ProcessHandle.current().info().totalCpuDuration().map(Duration::toMillis).orElse(0L) / 1e3);
    return cpu;
  }

  /** The CPU-seconds of the whole stack, read without a request to any of its processes. */
  public double stackCpu() {
    return stack.components().stream()
        .mapToDouble(component -> ProcessUse.cpuSeconds(stack.pid(component)))
        .sum();
  }

  /**
   * Every row of a journal takes a revision of its service's clock, and nothing else does; rows
   * that were trimmed later stay counted.
   */
  private Map<String, Double> journal() throws SQLException {
    Map<String, Double> rows = new TreeMap<>();
    for (String schema : schemas()) {
      rows.put(schema, number("select revision from \"%s\".clock".formatted(schema)));
    }
    return rows;
  }

  private List<String> schemas() throws SQLException {
    List<String> schemas = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet found =
            statement.executeQuery(
                "select table_schema from information_schema.tables where table_name = 'clock'")) {
      while (found.next()) {
        schemas.add(found.getString(1));
      }
    }
    return schemas;
  }

  private double number(String query) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getDouble(1);
    }
  }

  /** The number of records ever published, by topic. */
  private Map<String, Double> records() {
    try {
      Set<String> topics = new TreeSet<>(broker.listTopics().names().get());
      topics.removeIf(topic -> !topic.startsWith("capi."));
      Map<String, TopicDescription> described = broker.describeTopics(topics).allTopicNames().get();
      Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
      described.forEach((topic, description) ->
          description
              .partitions()
              .forEach(each ->
                  latest.put(new TopicPartition(topic, each.partition()), OffsetSpec.latest())));
      Map<String, Double> records = new TreeMap<>();
      broker
          .listOffsets(latest)
          .all()
          .get()
          .forEach((partition, offset) ->
              records.merge(partition.topic(), (double) offset.offset(), Double::sum));
      return records;
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "The broker did not tell the ends of its topics: " + e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** The number of records that the services have not consumed yet. */
  public long consumerLag() {
    try {
      long lag = 0;
      for (var group : broker.listGroups().all().get()) {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        var committed =
            broker.listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata().get();
        committed.keySet().forEach(each -> ends.put(each, OffsetSpec.latest()));
        for (var end : broker.listOffsets(ends).all().get().entrySet()) {
          var taken = committed.get(end.getKey());
          lag += taken == null ? 0 : Math.max(0, end.getValue().offset() - taken.offset());
        }
      }
      return lag;
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "The broker did not tell how far consumers are: " + e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** A value of one service's metrics, 0 when it has none of that name. */
  public double metric(Component service, String name) {
    try {
      return metrics(service).getOrDefault(name, 0.0);
    } catch (IOException e) {
      throw new IllegalStateException(
          service.id() + " does not tell its metrics: " + e.getMessage(), e);
    }
  }

  private Map<String, Double> counters() throws IOException {
    Map<String, Double> sums = new TreeMap<>();
    for (Component component : stack.components()) {
      // The gateway's port speaks TLS, and it plans nothing.
      if (component.role() == Component.Role.SERVICE && component != Component.GATEWAY) {
        metrics(component).forEach((name, value) -> sums.merge(name, value, Double::sum));
      }
    }
    return sums;
  }

  private Map<String, Double> metrics(Component service) throws IOException {
    Map<String, Double> values = new HashMap<>();
    get(stack.port(service), "/q/metrics")
        .lines()
        .filter(line -> line.startsWith("capi_"))
        .forEach(line -> {
          int blank = line.lastIndexOf(' ');
          String name = line.substring(0, blank).replaceAll("\\{.*", "");
          values.merge(name, Double.parseDouble(line.substring(blank + 1)), Double::sum);
        });
    return values;
  }

  private Map<String, Double> calls() throws IOException {
    Map<String, Double> calls = new TreeMap<>();
    if (stack.components().contains(Component.SIMULATOR)) {
      JsonNode counted = JSON.readTree(get(stack.port(Component.SIMULATOR), "/calls"));
      counted.properties().forEach(each -> calls.put(each.getKey(), each.getValue().asDouble()));
    }
    return calls;
  }

  private static String get(int port, String path) throws IOException {
    var connection =
        URI.create("http://127.0.0.1:%d%s".formatted(port, path)).toURL().openConnection();
    connection.setConnectTimeout(PATIENCE_MILLIS);
    connection.setReadTimeout(PATIENCE_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** The most resident memory that any service has had since its start. */
  public double peakBytesOfLargestService() {
    return Component.services().stream()
        .filter(stack.components()::contains)
        .mapToLong(service -> ProcessUse.peakBytes(stack.pid(service)))
        .max()
        .orElseThrow();
  }

  /** The memory of the stack after each JVM has collected its garbage. */
  public Memory memory() {
    Map<String, Map<String, Double>> classes = new TreeMap<>();
    for (Component component : stack.components()) {
      long pid = stack.pid(component);
      Map<String, Double> live = ProcessUse.liveBytesAfterCollection(pid);
      if (!live.isEmpty()) {
        classes.put(component.id(), live);
      }
    }
    return new Memory(usedMemory(), classes);
  }

  /** The proportional set size of each component in bytes, without a garbage collection. */
  public Map<String, Double> usedMemory() {
    Map<String, Double> used = new TreeMap<>();
    for (Component component : stack.components()) {
      ProcessUse.memoryBytes(stack.pid(component))
          .ifPresent(bytes -> used.put(component.id(), (double) bytes));
    }
    return used;
  }

  /**
   * Waits until nothing has been written for a second, so that the effects of the last change are
   * published.
   *
   * @return false if the time ran out first
   */
  public boolean awaitQuiet(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    double last = -1;
    long since = System.nanoTime();
    try {
      while (System.nanoTime() < deadline) {
        double rows = 0;
        for (double each : journal().values()) {
          rows += each;
        }
        for (double each : records().values()) {
          rows += each;
        }
        if (rows != last) {
          last = rows;
          since = System.nanoTime();
        } else if (System.nanoTime() - since > 1_000_000_000L) {
          return true;
        }
        Thread.sleep(200);
      }
      return false;
    } catch (SQLException e) {
      throw new IllegalStateException("Cannot read the journals: " + e.getMessage(), e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    broker.close(Duration.ofSeconds(5));
    try {
      database.close();
    } catch (SQLException e) {
      throw new IllegalStateException("Cannot close the connection: " + e.getMessage(), e);
    }
  }
}
