package io.clusterapi.local.upgrade;

import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A stored object with resources in a cloud that may be simulated. Docker's are always real.
 *
 * @param cluster as {@code namespace/name}
 * @param mark the UID in the ownership tags of its resources
 * @param hasInstance whether it is a machine whose instance was created
 */
public record CloudOwner(String cluster, String mark, boolean hasInstance) {
  private static final String QUERY =
      """
      select namespace || '/' || cluster, coalesce(memory::json #>> '{predecessor,uid}', uid),
        split_part(kind, '.', 1) like '%Machine' and object like '%"providerID"%'
      from resource where cluster <> '' and memory is not null
      """;

  /** Reads them, whichever release stored them. */
  public static List<CloudOwner> readAll(Options options) {
    return LocalDatabase.exists(options)
        ? LocalDatabase.read(options, CloudOwner::select)
        : List.of();
  }

  private static List<CloudOwner> select(Connection database) throws SQLException {
    List<CloudOwner> owners = new ArrayList<>();
    for (String infrastructure : Component.infrastructures()) {
      String schema = "provider_" + infrastructure;
      try (ResultSet table = database.getMetaData().getTables(null, schema, "resource", null)) {
        if (!table.next()) {
          continue;
        }
      }
      database.setSchema(schema);
      try (Statement statement = database.createStatement();
          ResultSet rows = statement.executeQuery(QUERY)) {
        while (rows.next()) {
          owners.add(new CloudOwner(rows.getString(1), rows.getString(2), rows.getBoolean(3)));
        }
      }
    }
    return owners;
  }
}
