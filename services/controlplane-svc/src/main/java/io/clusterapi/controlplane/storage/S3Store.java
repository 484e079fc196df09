package io.clusterapi.controlplane.storage;

import static io.clusterapi.controlplane.storage.S3Connection.PIECE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static software.amazon.awssdk.http.SdkHttpMethod.DELETE;
import static software.amazon.awssdk.http.SdkHttpMethod.GET;
import static software.amazon.awssdk.http.SdkHttpMethod.POST;
import static software.amazon.awssdk.http.SdkHttpMethod.PUT;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Objects in an S3-compatible bucket, written in parts and read in ranges of 5 MiB. */
public final class S3Store implements ObjectStore {
  /** The tries of a call whose connection fails. */
  private static final int TRIES = 3;

  /** The tries of a call whose server answers that it is busy or has failed. */
  private static final int TRIES_WHILE_BUSY = 6;

  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long LONGEST_PAUSE_MILLIS = 20_000;
  private static final int MOST_NAMES = 20_000;
  private static final int MOST_PARTS = 10_000;
  private static final int LONGEST_NAME = 256;
  private static final Pattern RANGE = Pattern.compile("bytes \\d+-\\d+/(\\d{1,15})");
  private static final Pattern TAG = Pattern.compile("[^<>&]{1,128}");

  private final S3Connection connection;
  private final S3Requests requests;
  private final String prefix;
  private final Pause pause;

  /** Waits between two tries of a call. */
  interface Pause {
    void take(Duration length) throws InterruptedException;
  }

  /**
   * @param folder the folder in the bucket that holds all objects
   */
  public S3Store(S3Connection connection, S3Requests requests, Optional<String> folder) {
    this(connection, requests, folder, length -> TimeUnit.MILLISECONDS.sleep(length.toMillis()));
  }

  S3Store(S3Connection connection, S3Requests requests, Optional<String> folder, Pause pause) {
    this.pause = pause;
    this.connection = connection;
    this.requests = requests;
    this.prefix = folder.map(name -> name + "/").orElse("");
  }

  @Override
  public void put(String name, Content content) throws IOException {
    Upload upload = new Upload(name);
    try {
      content.writeTo(upload);
      upload.finish();
    } catch (IOException | RuntimeException e) {
      upload.giveUp(e);
      throw e;
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    Download download = new Download(name);
    download.fetch();
    return download;
  }

  @Override
  public byte[] readStart(String name, int length) throws IOException {
    return readRange(name, 0, length).map(S3Answer::body).orElseGet(Buffer::buffer).getBytes();
  }

  @Override
  public List<String> list(String folder) throws IOException {
    String start = prefix + folder;
    SdkHttpRequest.Builder request =
        requests
            .to(GET, "")
            .putRawQueryParameter("list-type", "2")
            .putRawQueryParameter("prefix", start);
    List<String> names = new ArrayList<>();
    while (names.size() <= MOST_NAMES) {
      S3Answer page = send(request).require("list " + folder);
      page.texts("Key").stream()
          .filter(key -> key.startsWith(start))
          .map(key -> key.substring(start.length()))
          .filter(name -> name.length() <= LONGEST_NAME)
          .forEach(names::add);
      List<String> next = page.texts("NextContinuationToken");
      if (next.isEmpty() || next.getFirst().isEmpty()) {
        return names.stream().sorted().toList();
      }
      request.putRawQueryParameter("continuation-token", next.getFirst());
    }
    throw new IOException("cannot list %s: it has over %d objects".formatted(folder, MOST_NAMES));
  }

  @Override
  public void delete(String name) throws IOException {
    S3Answer deleted = send(request(DELETE, name));
    if (!isMissing(deleted)) {
      deleted.require("delete " + name);
    }
    // A refusal lists nothing. The bucket's own rules must then remove unfinished uploads.
    S3Answer unfinished =
        send(
            requests
                .to(GET, "")
                .putRawQueryParameter("uploads", "")
                .putRawQueryParameter("prefix", prefix + name));
    for (String upload : unfinished.texts("UploadId")) {
      abort(name, upload);
    }
  }

  @Override
  public Optional<URI> presign(String name, Instant signedAt, Duration life) {
    return Optional.of(requests.presign(prefix + name, signedAt, life));
  }

  @Override
  public void close() {
    connection.close();
  }

  private void abort(String name, String upload) throws IOException {
    send(request(DELETE, name).putRawQueryParameter("uploadId", upload));
  }

  /** Empty if the object is empty, since it then has no range. */
  private Optional<S3Answer> readRange(String name, long from, int length) throws IOException {
    S3Answer answer =
        send(request(GET, name).putHeader("Range", "bytes=" + from + "-" + (from + length - 1)));
    if (isMissing(answer)) {
      throw new NoSuchFileException(name);
    }
    if (answer.status() == 416 && from == 0) {
      return Optional.empty();
    }
    if (!answer.succeeded() || (from > 0 && answer.body().length() == 0)) {
      throw answer.refusal("read " + name);
    }
    return Optional.of(answer);
  }

  private static boolean isMissing(S3Answer answer) {
    return answer.status() == 404 && answer.texts("Code").contains("NoSuchKey");
  }

  private SdkHttpRequest.Builder request(SdkHttpMethod method, String name) {
    return requests.to(method, prefix + name);
  }

  private S3Answer send(SdkHttpRequest.Builder request) throws IOException {
    return send(request, new byte[0], 0);
  }

  /** Repeats a call, so that one lost connection among hundreds does not restart the snapshot. */
  private S3Answer send(SdkHttpRequest.Builder request, byte[] body, int length)
      throws IOException {
    SdkHttpRequest signed = requests.sign(request.build(), body, length);
    Buffer bytes = Buffer.buffer(length).appendBytes(body, 0, length);
    for (int tries = 1; ; tries++) {
      try {
        S3Answer answer = connection.send(signed, bytes);
        // Only the completion of an upload, a POST, can fail after it has sent the status 200.
        boolean again =
            answer.asksForAnotherTry() || (signed.method() == POST && answer.holdsError());
        if (!again || tries == TRIES_WHILE_BUSY) {
          return answer;
        }
        pauseAfter(tries, answer.retryAfter());
      } catch (IOException e) {
        if (e instanceof InterruptedIOException || tries >= TRIES) {
          throw e;
        }
        pauseAfter(tries, Duration.ZERO);
      }
    }
  }

  /** The pause doubles with each try. Chance keeps several transfers from returning together. */
  private void pauseAfter(int tries, Duration wanted) throws InterruptedIOException {
    long least = FIRST_PAUSE_MILLIS << (tries - 1);
    long own = least + ThreadLocalRandom.current().nextLong(least);
    try {
      pause.take(
          Duration.ofMillis(Math.min(Math.max(own, wanted.toMillis()), LONGEST_PAUSE_MILLIS)));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the service is stopping");
    }
  }

  /** One PutObject for a small object, else a multipart upload. */
  private final class Upload extends OutputStream {
    private final String name;
    private final String act;
    private final List<String> parts = new ArrayList<>();
    private byte[] part = new byte[64 * 1024];
    private int filled;
    private String id;

    Upload(String name) {
      this.name = name;
      this.act = "write " + name;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        if (filled == PIECE) {
          sendPart();
        } else if (filled == part.length) {
          part = Arrays.copyOf(part, PIECE);
        }
        int count = Math.min(length - done, part.length - filled);
        System.arraycopy(bytes, offset + done, part, filled, count);
        filled += count;
        done += count;
      }
    }

    void finish() throws IOException {
      if (id == null) {
        send(request(PUT, name), part, filled).require(act);
        return;
      }
      sendPart();
      byte[] list =
          ("<CompleteMultipartUpload>" + String.join("", parts) + "</CompleteMultipartUpload>")
              .getBytes(UTF_8);
      S3Answer joined =
          send(
              request(POST, name)
                  .putRawQueryParameter("uploadId", id)
                  .putHeader("Content-Type", "application/xml"),
              list,
              list.length);
      if (joined.require(act).texts("ETag").isEmpty()) {
        throw joined.refusal(act);
      }
    }

    void giveUp(Exception cause) {
      try {
        if (id != null) {
          abort(name, id);
        }
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
    }

    private void sendPart() throws IOException {
      if (id == null) {
        S3Answer begun = send(request(POST, name).putRawQueryParameter("uploads", "")).require(act);
        id = begun.texts("UploadId").stream().findFirst().orElseThrow(() -> begun.refusal(act));
      }
      if (parts.size() == MOST_PARTS) {
        throw new IOException("cannot %s: it has over %d parts".formatted(act, MOST_PARTS));
      }
      String number = String.valueOf(parts.size() + 1);
      S3Answer stored =
          send(
                  request(PUT, name)
                      .putRawQueryParameter("partNumber", number)
                      .putRawQueryParameter("uploadId", id),
                  part,
                  filled)
              .require(act);
      String tag = stored.headers().get("ETag");
      if (tag == null || !TAG.matcher(tag).matches()) {
        throw stored.refusal(act);
      }
      parts.add("<Part><PartNumber>%s</PartNumber><ETag>%s</ETag></Part>".formatted(number, tag));
      filled = 0;
    }
  }

  private final class Download extends InputStream {
    private final String name;
    private InputStream piece = InputStream.nullInputStream();
    private long fetched;
    private long size;

    Download(String name) {
      this.name = name;
    }

    void fetch() throws IOException {
      Optional<S3Answer> next = readRange(name, fetched, PIECE);
      if (next.isEmpty()) {
        return;
      }
      S3Answer answer = next.get();
      piece = new ByteArrayInputStream(answer.body().getBytes());
      fetched += answer.body().length();
      Matcher range = RANGE.matcher(String.valueOf(answer.headers().get("Content-Range")));
      size = range.matches() ? Long.parseLong(range.group(1)) : fetched;
    }

    @Override
    public int read() throws IOException {
      return current().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      return current().read(bytes, offset, length);
    }

    private InputStream current() throws IOException {
      if (piece.available() == 0 && fetched < size) {
        fetch();
      }
      return piece;
    }
  }
}
