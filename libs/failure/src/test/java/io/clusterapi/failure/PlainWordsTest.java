package io.clusterapi.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PlainWordsTest {
  private static final String SECRET = "hunter2";

  static Stream<Arguments> causes() {
    String path = "PKIX path validation failed: java.security.cert.CertPathValidatorException: x";
    return Stream.of(
        arguments(new ClosedChannelException(), "the connection was closed"),
        arguments(new SocketException("Connection reset"), "the connection was closed"),
        arguments(new HttpTimeoutException("GET /?sig=" + SECRET), "no answer in time"),
        arguments(new ConnectException("connection timed out: " + SECRET), "no answer in time"),
        arguments(new UnknownHostException(SECRET), "the host name cannot be resolved"),
        arguments(
            new ConnectException().initCause(new UnresolvedAddressException()),
            "the host name cannot be resolved"),
        arguments(
            new SSLHandshakeException(path).initCause(new CertPathValidatorException("x")),
            "TLS failed: the server's certificate is not signed by a trusted CA"),
        arguments(
            new SSLHandshakeException(path).initCause(new CertificateExpiredException()),
            "TLS failed: the server's certificate has expired"),
        arguments(
            new SSLHandshakeException("No subject alternative names present"),
            "TLS failed: the server's certificate is for another name"),
        arguments(
            new SSLHandshakeException("Received fatal alert: bad_certificate"),
            "TLS failed: the server rejects the client's certificate"),
        arguments(new IOException("No space left on device"), "the disk is full"),
        arguments(new AccessDeniedException("/" + SECRET), "permission denied"),
        arguments(
            new SQLException("could not extend file: No space left on device"),
            "the database's disk is full"),
        arguments(
            new SQLException("FATAL: the database system is starting up"),
            "the database is starting or stopping"));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void aUsualCauseHasFixedWordsHoweverItIsWrapped(Throwable cause, String words) {
    Throwable wrapped = new CompletionException(new IllegalStateException(cause));

    assertThat(PlainWords.of(cause)).isEqualTo(words);
    assertThat(PlainWords.known(wrapped)).contains(words);
    assertThat(ProductFault.report("work", wrapped, (_, _) -> {}))
        .isEqualTo("cannot work: " + words);
  }

  @Test
  void theJdksOwnFailuresAreKnown(@TempDir Path folder) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, loopback)) {
      port = closed.getLocalPort();
    }

    assertThat(PlainWords.of(catchThrowable(() -> new Socket(loopback, port).close())))
        .isEqualTo("the connection was refused");
    assertThat(PlainWords.of(catchThrowable(() -> Files.readString(folder.resolve("none")))))
        .isEqualTo("there is no such file");
    assertThat(PlainWords.of(catchThrowable(() -> Files.readString(folder))))
        .isEqualTo("it is a directory");
  }

  @Test
  void anotherCauseKeepsItsMessageWithoutTheClassesOfItsWrappers() {
    IOException cause = new IOException("the answer is too long\nand has a second line");

    assertThat(PlainWords.of(new CompletionException(cause))).isEqualTo("the answer is too long");
    assertThat(PlainWords.of(new IOException("failed: " + cause)))
        .isEqualTo("failed: the answer is too long");
    assertThat(PlainWords.of(new CompletionException(new IOException())))
        .isEqualTo("no reason was given");
  }

  @Test
  void messagesThatQuoteDataAreNotShown() {
    assertThat(PlainWords.of(catchThrowable(() -> Integer.parseInt(SECRET))))
        .isEqualTo("the text does not have the expected form");
    assertThat(PlainWords.of(new SQLException("duplicate key (" + SECRET + ")")))
        .contains("a bug in the product")
        .doesNotContain(SECRET);
  }

  @Test
  void aFaultNamesTheActionAndAnIdThatFindsItsEntryAndStaysTheSame() {
    List<String> log = new ArrayList<>();
    List<String> told = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Throwable bug = new IllegalStateException(SECRET + i);
      told.add(ProductFault.report("list the Secrets", bug, (text, _) -> log.add(text)));
    }
    String id = told.get(0).substring(told.get(0).lastIndexOf(' ') + 1);

    assertThat(told.get(0))
        .startsWith("cannot list the Secrets: this is a bug in the product")
        .doesNotContain(SECRET, "Exception")
        .isEqualTo(told.get(1));
    assertThat(log).hasSize(2).allMatch(entry -> entry.contains("fault ID " + id));
    assertThat(ProductFault.id(new IllegalStateException())).isNotEqualTo(id);
  }
}
