package io.clusterapi.loop.database;

import io.clusterapi.postgres.DatabaseSettings;
import io.clusterapi.postgres.TlsMode;
import io.clusterapi.schemas.kafka.PemKey;
import io.clusterapi.text.TextFiles;
import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import io.vertx.pgclient.spi.PgDriver;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.impl.pool.SqlConnectionPool;
import io.vertx.sqlclient.spi.ConnectionFactory;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jboss.logging.Logger;

/**
 * Makes the pool all statements of a service go through. Password and certificates are read for
 * each new connection, so that they can be renewed while the service runs.
 */
@Singleton
class DatabasePool implements PgPoolCreator {
  private static final Logger LOG = Logger.getLogger(DatabasePool.class);

  /** What a client sends to ask for TLS: the length of the message and the code. */
  private static final Buffer ASK_FOR_TLS = Buffer.buffer().appendInt(8).appendInt(80877103);

  private static final int CONNECT_MILLIS = (int) DatabaseSettings.CONNECT_TIMEOUT.toMillis();

  private final DatabaseSettings settings;
  private final String preparation;
  private final PoolConnections watched;
  private ConnectionFactory connections;

  DatabasePool(Database database) {
    this.settings = database.settings();
    this.preparation = database.preparation();
    this.watched = database.poolConnections();
  }

  @Override
  public Pool create(Input input) {
    Vertx vertx = input.vertx();
    ignoreLateTimeouts(vertx);
    PgConnectOptions common = new PgConnectOptions(input.pgConnectOptionsList().getFirst());
    common.setConnectTimeout(CONNECT_MILLIS).setTcpKeepAlive(true);
    connections = PgDriver.INSTANCE.createConnectionFactory(vertx, () -> options(vertx, common));
    Pool pool =
        PgDriver.INSTANCE.createPool(vertx, () -> options(vertx, common), input.poolOptions());
    return pool.connectionProvider(this::connect);
  }

  /**
   * The driver (4.5.27) does not cancel the timer of a call that got no connection. The timer then
   * fails the failed call again, which throws. Remove this when {@code OutageTest} passes without
   * it.
   */
  private static void ignoreLateTimeouts(Vertx vertx) {
    Handler<Throwable> others =
        Objects.requireNonNullElse(
            vertx.exceptionHandler(), failure -> LOG.error("Unhandled exception", failure));
    vertx.exceptionHandler(failure -> {
      StackTraceElement[] trace = failure.getStackTrace();
      boolean late =
          trace.length > 1
              && trace[0].getClassName().equals(Promise.class.getName())
              && trace[1].getClassName().equals(SqlConnectionPool.class.getName());
      if (!late) {
        others.handle(failure);
      }
    });
  }

  @PreDestroy
  void close() {
    if (connections != null) {
      connections.close(Promise.promise());
    }
  }

  /** The deadline covers the login, too: a server may accept a connection and then say nothing. */
  private Future<SqlConnection> connect(Context context) {
    Future<SqlConnection> login = connections.connect(context);
    return login
        .timeout(settings.callTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .onFailure(_ -> login.onSuccess(SqlConnection::close))
        .compose(this::prepare);
  }

  private Future<SqlConnection> prepare(SqlConnection connection) {
    watched.watch(connection);
    return connection
        .query(preparation)
        .execute()
        .map(connection)
        .onFailure(_ -> connection.close());
  }

  private Future<PgConnectOptions> options(Vertx vertx, PgConnectOptions common) {
    try {
      PgConnectOptions options = new PgConnectOptions(common);
      options
          .setHost(settings.address().host())
          .setPort(settings.address().port())
          .setDatabase(settings.address().database())
          .setUser(settings.username())
          .setPassword(settings.password().get())
          // All that PgBouncer takes; the session's own settings follow by statement.
          .setProperties(Map.of("client_encoding", "utf8", "DateStyle", "ISO"));
      if (settings.mode() == TlsMode.DISABLE) {
        return Future.succeededFuture(options.setSslMode(SslMode.DISABLE));
      }
      identify(options);
      if (settings.mode() == TlsMode.PREFER) {
        return speaksTls(vertx)
            .map(tls -> options.setSslMode(tls ? SslMode.REQUIRE : SslMode.DISABLE));
      }
      return Future.succeededFuture(options.setSslMode(SslMode.of(settings.mode().text())));
    } catch (RuntimeException | IOException e) {
      return Future.failedFuture(e);
    }
  }

  private void identify(PgConnectOptions options) throws IOException {
    boolean verifies = settings.mode().verifies();
    options.setTrustAll(!verifies);
    options.setHostnameVerificationAlgorithm(settings.mode() == TlsMode.VERIFY_FULL ? "HTTPS" : "");
    if (verifies) {
      options.setTrustOptions(
          settings.ca() == null
              ? TrustOptions.wrap(systemTrust())
              : new PemTrustOptions().addCertValue(read(settings.ca())));
    }
    if (settings.certificate() != null) {
      options.setKeyCertOptions(
          new PemKeyCertOptions()
              .addCertValue(read(settings.certificate()))
              .addKeyValue(
                  Buffer.buffer(
                      PemKey.pkcs8(TextFiles.read(settings.key()), "capi.postgres.tls.key"))));
    }
  }

  private static Buffer read(Path file) throws IOException {
    return Buffer.buffer(TextFiles.read(file));
  }

  private static TrustManager systemTrust() throws IOException {
    try {
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init((KeyStore) null);
      return managers.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IOException("the JDK's own trust store cannot be read", e);
    }
  }

  /** The client's own way of preferring TLS leaves a connection open at each server without. */
  private Future<Boolean> speaksTls(Vertx vertx) {
    NetClient client =
        vertx.createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_MILLIS));
    return client
        .connect(settings.address().port(), settings.address().host())
        .compose(socket -> {
          Promise<Boolean> answer = Promise.promise();
          socket.handler(first -> answer.tryComplete(first.getByte(0) == 'S'));
          socket.closeHandler(_ -> answer.tryFail("the database closed the connection"));
          return socket.write(ASK_FOR_TLS).compose(_ -> answer.future());
        })
        .timeout(settings.callTimeout().toMillis(), TimeUnit.MILLISECONDS)
        .onComplete(_ -> client.close());
  }
}
