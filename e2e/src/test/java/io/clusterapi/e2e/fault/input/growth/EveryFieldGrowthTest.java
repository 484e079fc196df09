package io.clusterapi.e2e.fault.input.growth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.e2e.stack.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends every filled field through the write path of a service, as a dry run in a JVM with the
 * smallest heap. The seed chooses one verb for each case. Below full size, it also chooses a share
 * of the fields. {@code capi.growth.shares} sets the number of shares, {@code capi.growth.share}
 * selects one, and {@code capi.growth.only} is a pattern for kind and path.
 */
@Tag("ci")
class EveryFieldGrowthTest {
  private static final Duration ANSWER = Duration.ofSeconds(5);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Outcomes outcomes = new Outcomes(Settings.limit(ANSWER));
  private Process server;
  private String address;

  @AfterEach
  void stop() {
    server.destroyForcibly();
  }

  @Test
  void eachFilledFieldIsAnsweredWithinSeconds() throws Exception {
    start();
    List<SchemaField> fields = distinctFirst(SchemaField.all());
    long seed = Settings.turningSeed();
    int shares = Integer.getInteger("capi.growth.shares", Settings.byLane(60, 60, 1));
    int share = Integer.getInteger("capi.growth.share", new Random(seed).nextInt(shares));
    Pattern only = Pattern.compile(System.getProperty("capi.growth.only", ""));
    int sent = 0;
    for (int i = share; i < fields.size(); i += shares) {
      SchemaField field = fields.get(i);
      if (only.matcher(field.toString()).find()) {
        List<Verb> verbs = Verb.of(field);
        int turn = i + Math.floorMod(seed, verbs.size());
        for (FilledField filled : FilledField.of(field)) {
          send(filled, verbs.get(turn++ % verbs.size()));
        }
        if (++sent % 100 == 0) {
          outcomes.print(sent + " fields so far");
        }
      }
    }
    outcomes.check("%d of %d fields, seed %d".formatted(sent, fields.size(), seed));
  }

  /** Many kinds embed the same types. One field of each comes first, so findings show early. */
  private static List<SchemaField> distinctFirst(List<SchemaField> all) {
    Set<List<Object>> seen = new HashSet<>();
    List<SchemaField> distinct = new ArrayList<>();
    List<SchemaField> repeated = new ArrayList<>();
    for (SchemaField field : all) {
      List<String> ending =
          field.path().subList(Math.max(0, field.path().size() - 2), field.path().size());
      (seen.add(List.of(field.kind().owner(), ending, field.type())) ? distinct : repeated)
          .add(field);
    }
    System.out.printf("growth, %d of %d fields are distinct%n", distinct.size(), all.size());
    distinct.addAll(repeated);
    return distinct;
  }

  private void send(FilledField filled, Verb verb) throws Exception {
    Verb.Request request =
        verb.request(filled, verb.creates() ? "new" : SmallHeapServer.STORED, "1");
    String name = verb + " " + filled;
    long began = System.nanoTime();
    try {
      HttpResponse<byte[]> answer =
          client.send(
              HttpRequest.newBuilder(URI.create(address + request.path() + "&dryRun=All"))
                  .timeout(Settings.limit(ANSWER).multipliedBy(2))
                  .header("Authorization", "Bearer " + SmallHeapServer.TOKEN)
                  .header("Content-Type", request.type())
                  .method(
                      request.method(), BodyPublishers.ofByteArray(request.body().getBytes(UTF_8)))
                  .build(),
              BodyHandlers.ofByteArray());
      String rejection = answer.statusCode() < 400 ? "" : new String(answer.body(), UTF_8);
      outcomes.add(
          name, answer.statusCode(), rejection, Duration.ofNanos(System.nanoTime() - began));
    } catch (IOException e) {
      outcomes.report(name + ": " + e);
      server.destroyForcibly();
      start();
    }
  }

  private void start() throws IOException {
    server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms192m",
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapServer.class.getName())
            .redirectError(
                ProcessBuilder.Redirect.appendTo(
                    Settings.root().resolve("e2e/target/small-heap-server.log").toFile()))
            .start();
    address =
        "http://127.0.0.1:"
            + new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8)).readLine();
  }
}
