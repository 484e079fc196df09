package io.clusterapi.local.upgrade;

import io.clusterapi.local.Options;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A summary of a stack's database, whichever version wrote it.
 *
 * @param migrations the applied migrations, by service
 * @param managed the Clusters and Machines, each as {@code Kind namespace/name}, by UID
 */
record StoredData(Map<String, List<String>> migrations, Map<String, String> managed) {

  static StoredData read(Options options) {
    return LocalDatabase.read(options, StoredData::summarize);
  }

  private static StoredData summarize(Connection database) throws SQLException {
    StoredData data = new StoredData(new TreeMap<>(), new TreeMap<>());
    for (var service :
        pairs(
                database,
                "select schemaname, replace(schemaname, '_', '-') from pg_tables where tablename = 'resource'")
            .entrySet()) {
      database.setSchema(service.getKey());
      String applied =
          "select version, 'V' || version || ' ' || description from flyway_schema_history where success and version is not null order by installed_rank";
      data.migrations.put(service.getValue(), List.copyOf(pairs(database, applied).values()));
      data.managed.putAll(
          pairs(
              database,
              "select uid, split_part(kind, '.', 1) || ' ' || namespace || '/' || name from resource where kind in ('Cluster.cluster.x-k8s.io', 'Machine.cluster.x-k8s.io')"));
    }
    return data;
  }

  private static Map<String, String> pairs(Connection database, String query) throws SQLException {
    Map<String, String> pairs = new LinkedHashMap<>();
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        pairs.put(rows.getString(1), rows.getString(2));
      }
    }
    return pairs;
  }

  long count(String kind) {
    return managed.values().stream().filter(name -> name.startsWith(kind + " ")).count();
  }

  /** The Clusters and Machines that only one of the two has. */
  List<String> differences(StoredData other) {
    Map<String, String> all = new TreeMap<>(managed);
    all.putAll(other.managed);
    all.keySet().removeIf(uid -> managed.containsKey(uid) && other.managed.containsKey(uid));
    return all.values().stream().distinct().sorted().toList();
  }
}
