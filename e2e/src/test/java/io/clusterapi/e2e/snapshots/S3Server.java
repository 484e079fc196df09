package io.clusterapi.e2e.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A real MinIO with one bucket. The tests reach it with curl, which shares no code with us. */
public final class S3Server implements AutoCloseable {
  private static final String BUCKET = "etcd";
  private static final String USER = "tests";
  private static final SecureRandom RANDOM = new SecureRandom();

  private final String accessKey = randomKey();
  private final String encryptionKey = randomKey();
  private final String endpoint;
  private final Process process;

  private S3Server(Path folder, String address) throws IOException {
    endpoint = "http://" + address;
    ProcessBuilder minio =
        new ProcessBuilder(
                "minio",
                "server",
                "--quiet",
                "--address",
                address,
                folder.resolve("data").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("minio.log").toFile());
    minio.environment().clear();
    minio
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "MINIO_ROOT_USER",
                USER,
                "MINIO_ROOT_PASSWORD",
                accessKey,
                "MINIO_UPDATE",
                "off",
                "MINIO_CALLHOME_ENABLE",
                "off",
                "MINIO_BROWSER",
                "off"));
    process = minio.start();
  }

  /** Skips the test if MinIO is not installed. */
  public static S3Server start(Path folder, String listenAddress) throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, "minio"))),
        "needs minio on the PATH: .ci/install installs it");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(listenAddress))) {
      port = free.getLocalPort();
    }
    S3Server server =
        new S3Server(Files.createDirectories(folder.toAbsolutePath()), listenAddress + ":" + port);
    try {
      await("MinIO starts")
          .atMost(Settings.patience())
          .untilAsserted(() -> server.call("PUT", BUCKET, ""));
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
    return server;
  }

  public static String randomKey() {
    byte[] key = new byte[32];
    RANDOM.nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  public String endpoint() {
    return endpoint;
  }

  public String secretAccessKey() {
    return accessKey;
  }

  /** The key of every store that {@link #storeManifest} describes. */
  public String encryptionKey() {
    return encryptionKey;
  }

  /** A SnapshotStore with its Secrets {@code NAME-s3} and {@code NAME-keys}. */
  public String storeManifest(String namespace, String name) {
    return """
    apiVersion: v1
    kind: Secret
    metadata: {namespace: %1$s, name: %2$s-s3}
    stringData: {accessKeyID: %3$s, secretAccessKey: "%4$s"}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {namespace: %1$s, name: %2$s-keys}
    stringData: {keys: "%5$s"}
    ---
    apiVersion: operations.clusterapi.io/v1alpha1
    kind: SnapshotStore
    metadata: {namespace: %1$s, name: %2$s}
    spec:
      s3: {endpoint: "%6$s", bucket: %7$s, pathStyle: true, secretName: %2$s-s3}
      encryption: {secretName: %2$s-keys}
    """
        .formatted(namespace, name, USER, accessKey, encryptionKey, endpoint, BUCKET);
  }

  /** The settings of scheduled backups to the bucket. It writes the access key into a directory. */
  Map<String, String> backupSettings(Path directory) throws IOException {
    return Map.of(
        "capi.backup.s3.endpoint",
        endpoint,
        "capi.backup.s3.bucket",
        BUCKET,
        "capi.backup.s3.path-style",
        "true",
        "capi.backup.s3.access-key-id-file",
        Files.writeString(directory.resolve("access-key-id"), USER + "\n").toString(),
        "capi.backup.s3.secret-access-key-file",
        Files.writeString(directory.resolve("secret-access-key"), accessKey).toString());
  }

  public void download(String object, Path file) {
    call("GET", BUCKET + "/" + object, "", "--output", file.toString());
  }

  void copy(String object, String target) {
    call(
        "PUT",
        BUCKET + "/" + target,
        "",
        "--header",
        "x-amz-copy-source: /" + BUCKET + "/" + object);
  }

  /** The XML that lists all objects. */
  String objects() {
    return call("GET", BUCKET, "");
  }

  boolean hasUnfinishedUploads() {
    return call("GET", BUCKET + "?uploads=", "").contains("<UploadId>");
  }

  /**
   * @param bytes 0 for none
   */
  void setQuota(long bytes) {
    call(
        "PUT",
        "minio/admin/v3/set-bucket-quota?bucket=" + BUCKET,
        "{\"size\":%d,\"quotatype\":\"hard\"}".formatted(bytes));
  }

  private String call(String method, String path, String body, String... options) {
    List<String> command =
        new ArrayList<>(List.of("curl", "-sS", "--fail-with-body", "--noproxy", "*", "-X", method));
    command.addAll(List.of("--aws-sigv4", "aws:amz:us-east-1:s3", "-u", USER + ":" + accessKey));
    command.addAll(List.of("-H", "x-amz-content-sha256: " + sha256(body), endpoint + "/" + path));
    command.addAll(body.isEmpty() ? List.of() : List.of("--data-binary", body));
    command.addAll(List.of(options));
    return Commands.run(new ProcessBuilder(command));
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
