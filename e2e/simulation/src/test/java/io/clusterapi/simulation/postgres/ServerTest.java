package io.clusterapi.simulation.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement that reads the real clock would make a test's result depend on the date. */
class ServerTest {
  private static final Instant VIRTUAL = Instant.parse("2001-02-03T04:05:06.789Z");

  @ParameterizedTest
  @ValueSource(strings = {"clock_timestamp", "now", "statement_timestamp", "transaction_timestamp"})
  void aClockFunctionReturnsTheVirtualTime(String function) throws Exception {
    Server server = Server.get();
    try (Connection connection = server.connect(server.create(List.of()));
        Statement statement = connection.createStatement()) {
      statement.execute("select setval('public.virtual_millis', " + VIRTUAL.toEpochMilli() + ")");
      try (ResultSet row = statement.executeQuery("select " + function + "()")) {
        row.next();
        assertThat(row.getTimestamp(1).toInstant()).isEqualTo(VIRTUAL);
      }
    }
  }
}
