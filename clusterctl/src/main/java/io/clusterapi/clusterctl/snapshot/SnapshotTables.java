package io.clusterapi.clusterctl.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotScheduleSpec.Keep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Snapshots, stores and schedules as tables. Each begins with the name and ends with the state. */
public final class SnapshotTables {
  private record Column(String title, Function<JsonNode, String> cell) {
    static Column at(String title, String pointer) {
      return new Column(title, object -> object.at(pointer).asText());
    }
  }

  private SnapshotTables() {}

  public static List<String> snapshots(List<ObjectNode> snapshots, Instant now) {
    List<Column> columns =
        new ArrayList<>(
            List.of(
                Column.at("CLUSTER", "/spec/clusterName"),
                Column.at("STORE", "/spec/storeName"),
                Column.at("VERSION", "/status/kubernetesVersion"),
                new Column("SIZE", SnapshotTables::size),
                new Column(
                    "AGE", one -> Ages.of(Duration.between(OperationObjects.takenAt(one), now)))));
    if (snapshots.stream().anyMatch(one -> !upgradeAfter(one).isEmpty())) {
      columns.add(new Column("BEFORE UPGRADE TO", SnapshotTables::upgradeAfter));
    }
    return table(
        snapshots.stream().sorted(OperationObjects.OLDEST_FIRST).toList(),
        columns.toArray(Column[]::new));
  }

  /** The version of the upgrade that waited for the snapshot; empty for other snapshots. */
  private static String upgradeAfter(JsonNode snapshot) {
    String upgrade =
        snapshot.at("/metadata/annotations").path(EtcdSnapshot.BEFORE_UPGRADE).asText();
    return upgrade.replaceFirst("/.*", "");
  }

  public static List<String> stores(List<ObjectNode> stores) {
    return table(stores, Column.at("LOCATION", "/status/location"));
  }

  public static List<String> schedules(List<ObjectNode> schedules) {
    return table(
        schedules,
        new Column("CLUSTERS", OperationObjects::describeSelector),
        Column.at("STORE", "/spec/storeName"),
        Column.at("EVERY", "/spec/every"),
        new Column("KEEPS", SnapshotTables::keeps));
  }

  /** Empty until the size is known. */
  public static String size(JsonNode snapshot) {
    JsonNode bytes = snapshot.at("/status/sizeBytes");
    return bytes.isNumber()
        ? String.format(Locale.ROOT, "%.1f MiB", Math.max(0.1, bytes.asDouble() / (1 << 20)))
        : "";
  }

  private static String keeps(JsonNode schedule) {
    Keep given =
        schedule.at("/spec/keep").isObject()
            ? Mapper.value(schedule.at("/spec/keep"), Keep.class)
            : null;
    return Mapper.json()
        .valueToTree(Keep.orDefault(given))
        .propertyStream()
        .map(rule -> rule.getValue() + " " + rule.getKey())
        .collect(Collectors.joining(", "));
  }

  private static String state(JsonNode object) {
    if (object.path("metadata").has("deletionTimestamp")) {
      return "Deleting";
    }
    return OperationObjects.progress(object).isReady()
        ? "Ready"
        : OperationObjects.describe(object);
  }

  private static List<String> table(List<ObjectNode> objects, Column... own) {
    List<Column> columns = new ArrayList<>(List.of(own));
    columns.addFirst(Column.at("NAME", "/metadata/name"));
    columns.add(new Column("STATE", SnapshotTables::state));
    TextTable table = new TextTable(columns.stream().map(Column::title).toArray(String[]::new));
    objects.forEach(
        object -> table.add(columns.stream().map(column -> column.cell().apply(object)).toArray()));
    return table.lines();
  }
}
