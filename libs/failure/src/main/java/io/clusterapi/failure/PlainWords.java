package io.clusterapi.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts a failure into words for people: a clause in lower case, such as "the connection was
 * refused". It shows no Java class. Libraries have types of their own for the same few causes, so
 * it knows types by their simple names.
 */
public final class PlainWords {
  private static final System.Logger LOG = System.getLogger(PlainWords.class.getName());
  private static final int LONGEST_CHAIN = 12;
  private static final int LONGEST_TEXT = 300;
  private static final String TIMEOUT = "no answer in time";

  private static final Pattern WANTED_NAME =
      Pattern.compile(
          "No (?:subject alternative )?(?:DNS )?names? matching (?:IP address )?([\\w.:-]{1,253}) found");

  /** The name of an exception's class, as a wrapper puts it before the message of its cause. */
  private static final Pattern JAVA_CLASS =
      Pattern.compile(
          "\\b(?:javax?|jdk|sun|io|org|com|software)(?:\\.[a-z]\\w*){1,9}\\.[A-Z][\\w$]*(?:Exception|Error|Throwable)\\b(?:: )?");

  /**
   * @param types the simple names of the types that have this cause, or of their supertypes
   * @param text what their message must contain, in lower case; null for any message
   */
  private record Cause(String words, List<String> types, Pattern text) {
    boolean fits(Throwable failure) {
      return isAny(failure, types)
          && (text == null
              || text.matcher(String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT))
                  .find());
    }
  }

  /** These tell their cause only in the words of the operating system or of Vert.x. */
  private static final String TRANSPORT = "IOException VertxException NoStackTraceThrowable";

  private static final String EXPIRED = "TLS failed: the server's certificate has expired";
  private static final String TLS = "SSLException GeneralSecurityException";
  private static final String DATABASE = "PgException SQLException";

  /** Their messages quote the text that they could not read. */
  private static final List<String> PARSERS =
      types("JacksonException YAMLException YamlEngineException NumberFormatException");

  /** Their messages quote data or name classes. Only a mistake in the code throws them. */
  private static final List<String> MISTAKES =
      types(
          "NullPointerException ClassCastException IndexOutOfBoundsException NoSuchElementException"
              + " ArithmeticException ConcurrentModificationException Error "
              + DATABASE);

  /** The first cause that fits any failure of a chain explains the chain. */
  private static final List<Cause> CAUSES =
      List.of(
          cause("the database's disk is full", DATABASE, "no space left|\\(53100\\)"),
          cause("the database is read-only", DATABASE, "read-only transaction"),
          cause("the database has too many connections", DATABASE, "too many clients|\\(53300\\)"),
          cause(
              "the database is starting or stopping",
              DATABASE,
              "\\(57p0\\d\\)|system is (starting|shutting)|terminating connection"),
          cause("the disk is full", "IOException", "no space left|disk quota exceeded"),
          cause("the file system is read-only", "IOException", "read-only file system"),
          cause("the process has too many open files", "IOException", "too many open files"),
          cause("the process has run out of memory", "OutOfMemoryError"),
          cause("there is no such file", "NoSuchFileException"),
          cause("there is no such file", "FileNotFoundException", "no such file"),
          cause("permission denied", "AccessDeniedException", "^/"),
          cause("permission denied", "IOException", "permission denied"),
          cause("it is a directory", "IOException", "is a directory"),
          cause("the text is not UTF-8", "CharacterCodingException"),
          cause(EXPIRED, "CertificateExpiredException"),
          cause(
              "TLS failed: the server's certificate is not valid yet",
              "CertificateNotYetValidException"),
          cause(
              "TLS failed: the server's certificate is for another name",
              TLS,
              "no (subject alternative|name matching)"),
          cause(
              "TLS failed: the server's certificate is not signed by a trusted CA",
              TLS,
              "pkix|certification path|trust anchors|trustanchors"),
          cause(
              "TLS failed: the server rejects the client's certificate",
              TLS,
              "alert: .*(certificate|unknown_ca)"),
          cause(
              "TLS failed: the server does not speak TLS",
              TLS,
              "not an ssl/tls record|unsupported or unrecognized ssl"),
          cause(
              "the host name cannot be resolved",
              "UnknownHostException UnresolvedAddressException"),
          cause("there is no route to the host", "NoRouteToHostException"),
          cause("there is no route to the host", TRANSPORT, "no route to host|is unreachable"),
          cause(
              TIMEOUT,
              "TimeoutException SocketTimeoutException HttpTimeoutException"
                  + " ConnectTimeoutException ReadTimeoutException ApiCallTimeoutException"
                  + " ApiCallAttemptTimeoutException SslHandshakeTimeoutException"),
          cause(TIMEOUT, "SocketException", "timed out"),
          cause(TIMEOUT, "VertxException NoStackTraceThrowable", "^timeout$"),
          cause("the connection was refused", "ConnectException"),
          cause(
              "the connection was closed",
              "ClosedChannelException HttpClosedException ClosedConnectionException"
                  + " StreamResetException PrematureChannelClosureException"),
          cause(
              "the connection was closed",
              TRANSPORT,
              "connection (reset|(was |has been |is )?closed|is not active)|broken pipe"
                  + "|remote host (terminated|closed)"));

  private PlainWords() {}

  /**
   * The cause of a failure that the caller expected. If the cause is none of the {@link #known}
   * ones, it is the innermost message. Where that may hold a secret, use {@link #known} or {@link
   * ProductFault}.
   */
  public static String of(Throwable failure) {
    return known(failure)
        .map(words -> words + wantedName(failure))
        .orElseGet(() -> ofUnknown(failure));
  }

  /** The name that a server's certificate lacks. The user must add it, or correct the address. */
  private static String wantedName(Throwable failure) {
    return chain(failure).stream()
        .map(one -> WANTED_NAME.matcher(String.valueOf(one.getMessage())))
        .filter(Matcher::find)
        .map(name -> " than " + name.group(1))
        .findFirst()
        .orElse("");
  }

  /** Whether any library reports a timeout in this failure or its causes. */
  public static boolean isTimeout(Throwable failure) {
    return known(failure).filter(TIMEOUT::equals).isPresent();
  }

  public static boolean isExpiredCertificate(Throwable failure) {
    return known(failure).filter(EXPIRED::equals).isPresent();
  }

  /** The cause in fixed words, which quote nothing; empty if it is none of the usual causes. */
  public static Optional<String> known(Throwable failure) {
    List<Throwable> chain = chain(failure);
    return chain.stream()
        .filter(Explained.class::isInstance)
        .map(explained -> ((Explained) explained).plainWords())
        .findFirst()
        .or(() ->
            CAUSES.stream()
                .filter(cause -> chain.stream().anyMatch(cause::fits))
                .map(Cause::words)
                .findFirst());
  }

  /** The {@link #known} cause as an insertion, such as " (no answer in time)"; else empty. */
  public static String inBrackets(Throwable failure) {
    return known(failure).map(words -> " (" + words + ")").orElse("");
  }

  /** A message without the names of exceptions' classes. */
  public static String withoutClasses(String message) {
    return JAVA_CLASS.matcher(message).replaceAll("");
  }

  private static String ofUnknown(Throwable failure) {
    List<Throwable> chain = chain(failure);
    if (chain.stream().anyMatch(one -> isAny(one, PARSERS))) {
      return "the text does not have the expected form";
    }
    if (chain.stream().anyMatch(one -> isAny(one, MISTAKES))) {
      LOG.log(System.Logger.Level.WARNING, "fault ID " + ProductFault.id(failure), failure);
      return ProductFault.cause(failure);
    }
    String text = "no reason was given";
    for (Throwable one : chain) {
      text = firstLine(one).orElse(text);
    }
    return chain.stream().anyMatch(one -> isAny(one, types("SSLException")))
        ? "TLS failed: " + text
        : text;
  }

  private static Optional<String> firstLine(Throwable failure) {
    return Stream.ofNullable(failure.getMessage())
        .flatMap(String::lines)
        .limit(1)
        .map(line -> line.length() > LONGEST_TEXT ? line.substring(0, LONGEST_TEXT) + "..." : line)
        .map(line -> withoutClasses(line).strip())
        .filter(line -> !line.isEmpty())
        .findFirst();
  }

  /** A failure and its causes, the innermost last. */
  static List<Throwable> chain(Throwable failure) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable one = failure;
        one != null && chain.size() < LONGEST_CHAIN;
        one = one.getCause()) {
      chain.add(one);
    }
    return chain;
  }

  private static boolean isAny(Throwable failure, List<String> types) {
    for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
      if (types.contains(type.getSimpleName())) {
        return true;
      }
    }
    return false;
  }

  private static Cause cause(String words, String types) {
    return new Cause(words, types(types), null);
  }

  private static Cause cause(String words, String types, String text) {
    return new Cause(words, types(types), Pattern.compile(text));
  }

  private static List<String> types(String names) {
    return List.of(names.split(" "));
  }
}
