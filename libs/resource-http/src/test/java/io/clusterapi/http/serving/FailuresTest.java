package io.clusterapi.http.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.JsonParseException;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.Mapper;
import io.vertx.core.VertxException;
import io.vertx.core.impl.NoStackTraceThrowable;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.hibernate.HibernateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FailuresTest {

  static Stream<Throwable> theWaysADatabaseIsGone() {
    return Stream.of(
        new ConnectException("Connection refused"),
        ClosedConnectionException.INSTANCE,
        new NoStackTraceThrowable("Timeout"),
        new NoStackTraceThrowable("Connection is not active now, current status: CLOSED"),
        new VertxException("Pending requests failed to be sent due to connection has been closed."),
        server("57P01", "terminating connection due to unexpected postmaster exit"),
        server("57P03", "the database system is starting up"),
        server("25006", "cannot execute UPDATE in a read-only transaction"),
        server("53100", "could not extend file: No space left on device"),
        server("53300", "sorry, too many clients already"));
  }

  @ParameterizedTest
  @MethodSource("theWaysADatabaseIsGone")
  void aClientIsToldToTryAgainWhenTheDatabaseIsGone(Throwable gone) {
    ApiFailure told = Failures.of(new CompletionException(new HibernateException(gone)));
    assertThat(told.code()).isEqualTo(503);
    assertThat(told.retryAfter()).isPositive();
  }

  @ParameterizedTest
  @MethodSource("theWaysADatabaseIsGone")
  void aClientIsNotToldToWaitForTheEndOfALongOutage(Throwable gone) {
    ApiFailure told = Failures.of("answer", gone, Duration.ofSeconds(11));

    assertThat(told.code()).isEqualTo(503);
    assertThat(told.retryAfter()).isZero();
  }

  @Test
  void aClientIsNotToldToRepeatAWriteThatMayBeStored() {
    ApiFailure told =
        Failures.of(new ResourceStore.OutcomeUnknown(ClosedConnectionException.INSTANCE));

    assertThat(told.code()).isEqualTo(504);
    assertThat(told.retryAfter()).isZero();
    assertThat(told.getMessage()).contains("may have succeeded").doesNotContain("try again");
  }

  static Stream<Throwable> theWaysAStatementIsWrong() {
    return Stream.of(
        new NoStackTraceThrowable("Parameter at position[0] can not be coerced to Number"),
        server("42601", "syntax error at or near (08"),
        new IllegalStateException("a planner failed"));
  }

  @ParameterizedTest
  @MethodSource("theWaysAStatementIsWrong")
  void whatATryMoreWouldNotMendIsNotCalledAnAbsence(Throwable wrong) {
    assertThat(Failures.of(new HibernateException(wrong)).code()).isEqualTo(500);
  }

  @Test
  void aFullDiskOfTheDatabaseIsNamed() {
    assertThat(Failures.of(server("53100", "could not extend file: No space left on device")))
        .hasMessageContaining("the database's disk is full");
  }

  @Test
  void aMissingKeyFileIsNamedAndNotCalledAnOutageOfTheDatabase(@TempDir Path folder) {
    SecretSeal seal = new SecretSeal(Optional.of(folder.resolve("none").toString()));
    Throwable failure = catchThrowable(() -> seal.seal(Mapper.json().createObjectNode()));

    assertThat(Failures.of(new HibernateException(failure)))
        .hasMessage(
            "cannot answer the request: the file in the setting capi.secrets.key-file cannot be used (there is no such file)");
  }

  @Test
  void aFaultOfTheProductSaysSoAndQuotesNothing() {
    Throwable bug = new IllegalStateException("hunter2", new JsonParseException("hunter2"));

    assertThat(Failures.of("answer GET /api/v1/secrets", bug, Duration.ZERO).getMessage())
        .startsWith("cannot answer GET /api/v1/secrets: this is a bug in the product")
        .endsWith("fault ID " + ProductFault.id(bug))
        .doesNotContain("hunter2", "Exception");
  }

  private static PgException server(String state, String message) {
    return new PgException(message, "FATAL", state, null);
  }
}
