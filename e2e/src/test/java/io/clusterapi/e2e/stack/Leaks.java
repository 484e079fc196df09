package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Looks for secrets where they must not be: as they are, in Base64 at any offset, and in hex. */
public final class Leaks {
  private final Map<String, List<String>> shapes = new LinkedHashMap<>();

  /**
   * @param canaries what to look for, by the name to report
   */
  public Leaks(Map<String, String> canaries) {
    canaries.forEach((name, secret) -> shapes.put(name, shapes(secret)));
  }

  /**
   * A part of each private key of a cluster, by the suffix of its Secret.
   *
   * @param entry reads an entry of the Secret with a suffix
   */
  public static Map<String, String> keysOfCluster(BinaryOperator<String> entry) {
    Map<String, String> canaries = new LinkedHashMap<>();
    for (String purpose : List.of("ca", "etcd", "proxy", "sa")) {
      canaries.put(purpose, keyPart(entry.apply(purpose, "tls.key")));
    }
    String client =
        Pattern.compile("client-key-data: \"?([A-Za-z0-9+/=]+)")
            .matcher(entry.apply("kubeconfig", "value"))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    canaries.put(
        "kubeconfig",
        keyPart(new String(Base64.getDecoder().decode(client), StandardCharsets.UTF_8)));
    return canaries;
  }

  /** The second line of a key's Base64. The first is much the same for every key. */
  public static String keyPart(String pem) {
    return pem.lines().skip(2).findFirst().orElseThrow();
  }

  private static List<String> shapes(String secret) {
    List<String> shapes = new ArrayList<>(List.of(secret));
    byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
    shapes.add(HexFormat.of().formatHex(bytes));
    // In the Base64 of a larger text a secret looks in one of three ways; its first and last
    // characters depend on its neighbours.
    for (int offset = 0; offset < 3; offset++) {
      byte[] moved = new byte[offset + bytes.length];
      System.arraycopy(bytes, 0, moved, offset, bytes.length);
      String encoded = Base64.getEncoder().withoutPadding().encodeToString(moved);
      shapes.add(encoded.substring(4, encoded.length() - 4));
    }
    return shapes;
  }

  /** The names of the secrets in the bytes. */
  public List<String> finds(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return shapes.entrySet().stream()
        .filter(each -> each.getValue().stream().anyMatch(text::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Which records hold which secret. */
  public List<String> inRecords(List<ConsumerRecord<String, byte[]>> records) {
    List<String> found = new ArrayList<>();
    for (ConsumerRecord<String, byte[]> record : records) {
      String where = record.topic() + "@" + record.offset() + " " + record.key();
      if (record.value() != null) {
        note(found, where, record.value());
      }
      if (record.key() != null) {
        note(found, where + " (key)", record.key().getBytes(StandardCharsets.UTF_8));
      }
      for (Header header : record.headers()) {
        note(found, where + " (header " + header.key() + ")", header.value());
      }
    }
    return found;
  }

  /** Which files below a folder hold which secret. */
  public List<String> inFiles(Path folder) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        note(found, file.toString(), Files.readAllBytes(file));
      }
    }
    return found;
  }

  /** The finds in a stack's records, logs and tables. The history is in the first and the last. */
  public List<String> inStack(Stack stack) throws IOException, SQLException {
    LocalStack local = stack.local();
    return inStack(local.options().state(), local.port(Component.POSTGRES), stack.events());
  }

  /** The same for a stack that another program has started. */
  public List<String> inStack(StateFolder state, EventTap events) throws IOException, SQLException {
    int database = new StackRecords(state).read(Component.POSTGRES).orElseThrow().port();
    return inStack(state, database, events);
  }

  private List<String> inStack(StateFolder state, int database, EventTap events)
      throws IOException, SQLException {
    assertThat(events.records(Topics.HISTORY.name())).as("records of the history").isNotEmpty();
    return Stream.of(
            inRecords(events.records()), inFiles(state.logs()), inDatabase(state, database))
        .flatMap(List::stream)
        .toList();
  }

  /** Which rows of the services' tables show which secret, every column as text. */
  public List<String> inDatabase(LocalStack local) throws SQLException {
    return inDatabase(local.options().state(), local.port(Component.POSTGRES));
  }

  private List<String> inDatabase(StateFolder state, int port) throws SQLException {
    List<String> found = new ArrayList<>();
    String password = ManagementPki.secret(state.postgresPassword());
    String url = "jdbc:postgresql://127.0.0.1:%d/capi".formatted(port);
    try (Connection connection = DriverManager.getConnection(url, "capi", password);
        Statement statement = connection.createStatement()) {
      List<String> tables = new ArrayList<>();
      try (ResultSet rows =
          statement.executeQuery(
              "select format('%I.%I', schemaname, tablename) from pg_tables"
                  + " where schemaname not in ('pg_catalog', 'information_schema')")) {
        while (rows.next()) {
          tables.add(rows.getString(1));
        }
      }
      if (tables.size() < 5) {
        throw new AssertionError(
            "the services' tables are not where they were looked for: " + tables);
      }
      for (String table : tables) {
        try (ResultSet rows = statement.executeQuery("select t::text from " + table + " t")) {
          while (rows.next()) {
            String row = rows.getString(1);
            note(
                found,
                table + " " + row.substring(0, Math.min(80, row.length())),
                row.getBytes(StandardCharsets.UTF_8));
          }
        }
      }
    }
    return found;
  }

  private void note(List<String> found, String where, byte[] bytes) {
    finds(bytes).forEach(name -> found.add(name + " in " + where));
  }
}
