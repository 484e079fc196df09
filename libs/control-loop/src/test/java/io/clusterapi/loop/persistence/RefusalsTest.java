package io.clusterapi.loop.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
  @ParameterizedTest
  @CsvSource({
    "ERROR,53100,true",
    "ERROR,25006,true",
    "FATAL,57P03,true",
    "FEHLER,CA409,true",
    "PANIC,53100,false",
    "FATAL,57P01,false",
    "ERROR,08P01,false"
  })
  void anErrorStoresNothingButASessionMayEndAfterItsCommit(
      String severity, String state, boolean nothing) {
    assertThat(Refusals.storedNothing(new PgException("", severity, state, ""))).isEqualTo(nothing);
  }

  @Test
  void aStatementNeedsAConnectionToBeStored() {
    assertThat(Refusals.storedNothing(new ConnectException())).isTrue();
    assertThat(Refusals.storedNothing(ClosedConnectionException.INSTANCE)).isFalse();
  }
}
