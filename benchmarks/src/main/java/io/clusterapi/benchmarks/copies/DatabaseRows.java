package io.clusterapi.benchmarks.copies;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.benchmarks.copies.Identity.Copy;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The original's objects, views and deadlines in all services. Journals and history stay out. */
final class DatabaseRows {
  private static final String TABLES =
      """
      select table_schema || '.' || table_name as name from information_schema.tables
      where table_name in ('resource', 'view', 'deadline_hint')
      """;

  private final Connection database;
  private final SecretSeal seal;
  private final Map<String, List<Map<String, Object>>> rowsByTable = new LinkedHashMap<>();
  private final String machine;
  private final String nodeUid;

  /** The opened Secrets, by their stored text. */
  private final Map<String, ObjectNode> secrets = new HashMap<>();

  DatabaseRows(Connection database, SecretSeal seal, String nodeUid)
      throws SQLException, IOException {
    this.nodeUid = nodeUid;
    this.database = database;
    this.seal = seal;
    for (Map<String, Object> table : query(TABLES)) {
      String name = (String) table.get("name");
      // A template belongs to no cluster, but its name begins with the cluster's.
      List<Map<String, Object>> rows =
          query(
              "select * from %s t where strpos(t::text, '%s') > 0".formatted(name, Identity.NAME));
      if (!rows.isEmpty()) {
        rowsByTable.put(name, rows);
      }
    }
    this.machine = (String) objects("Machine.").findFirst().orElseThrow().get("object");
    for (Map<String, Object> row : objects("Secret").toList()) {
      String stored = (String) row.get("object");
      secrets.put(stored, seal.open(parse(stored)));
    }
  }

  private List<Map<String, Object>> query(String sql) throws SQLException {
    List<Map<String, Object>> rows = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      while (found.next()) {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
          row.put(found.getMetaData().getColumnName(i), found.getObject(i));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /** The UIDs of the objects whose kind begins with the text. */
  Stream<String> uids(String kind) {
    return objects(kind).map(row -> (String) row.get("uid"));
  }

  private Stream<Map<String, Object>> objects(String kind) {
    return rowsByTable.values().stream()
        .flatMap(List::stream)
        .filter(row -> row.containsKey("uid") && ((String) row.get("kind")).startsWith(kind));
  }

  void insert(List<Copy> copies) throws SQLException, IOException {
    Map<Copy, Map<String, String>> rewritten = new LinkedHashMap<>();
    for (Copy copy : copies) {
      rewritten.put(copy, rewrite(copy));
    }
    for (var table : rowsByTable.entrySet()) {
      String values =
          String.join(",", Collections.nCopies(table.getValue().getFirst().size(), "?"));
      try (PreparedStatement insert =
          database.prepareStatement(
              "insert into %s values (%s)".formatted(table.getKey(), values))) {
        for (var copy : rewritten.entrySet()) {
          for (Map<String, Object> row : table.getValue()) {
            bind(insert, row.values(), copy.getKey(), copy.getValue());
            insert.addBatch();
          }
        }
        insert.executeBatch();
      }
    }
  }

  private static void bind(
      PreparedStatement insert, Collection<Object> row, Copy copy, Map<String, String> rewritten)
      throws SQLException {
    int index = 0;
    for (Object value : row) {
      index++;
      if (value instanceof String text) {
        insert.setString(
            index, rewritten.containsKey(text) ? rewritten.get(text) : copy.rename(text));
      } else if (value instanceof byte[] bytes) {
        insert.setBytes(index, copy.rename(bytes));
      } else {
        insert.setObject(index, value);
      }
    }
  }

  /**
   * The copy's texts that need more than new names, by the original's text. A seal is bound to the
   * Secret's UID, and planners remember digests.
   */
  private Map<String, String> rewrite(Copy copy) throws IOException {
    Map<String, String> texts = new HashMap<>();
    Map<String, String> digests = new HashMap<>();
    for (var stored : secrets.entrySet()) {
      ObjectNode secret = parse(copy.rename(stored.getValue().toString()));
      for (var field : secret.path("data").properties()) {
        field.setValue(TextNode.valueOf(copy.renameBase64(field.getValue().asText())));
      }
      texts.put(stored.getKey(), seal.seal(secret).toString());
      digests.put(Digests.ofSecret(stored.getValue()), Digests.ofSecret(secret));
    }
    digests.put(
        Digests.ofNodeWrite(parse(machine), nodeUid),
        Digests.ofNodeWrite(parse(copy.rename(machine)), nodeUid));
    Stream.concat(objects("Machine."), objects("KubeadmControlPlane."))
        .map(row -> (String) row.get("memory"))
        .forEach(memory ->
            texts.put(memory, new Stencil(copy.rename(memory), digests.keySet()).fill(digests)));
    return texts;
  }

  private static ObjectNode parse(String json) throws IOException {
    return (ObjectNode) Mapper.json().readTree(json);
  }

  /** Does the work that autovacuum would otherwise do during a measurement. */
  void vacuum() throws SQLException {
    try (Statement statement = database.createStatement()) {
      statement.execute("vacuum analyze");
    }
  }
}
