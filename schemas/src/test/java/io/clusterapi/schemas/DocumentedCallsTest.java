package io.clusterapi.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.events.ManifestSubmitted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.avro.util.ClassSecurityValidator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program with the calls that the manual names compiles, and runs without a JVM flag. */
class DocumentedCallsTest {
  /** If a change breaks this program, list the change in docs/releases.md before you edit it. */
  private static final String PROGRAM =
      """
      import io.clusterapi.events.ManifestSubmitted;
      import io.clusterapi.schemas.*;
      import io.clusterapi.schemas.kafka.*;
      import org.apache.kafka.common.serialization.*;

      void main(String[] arguments) {
        ManifestSubmitted record =
            arguments[0].equals("build")
                ? ManifestSubmitted.newBuilder().setId("1").setManifest("{}").build()
                : (ManifestSubmitted) new EventCodec().decode(HexFormat.of().parseHex(arguments[1]));
        IO.println(record.getAction() + " " + new KafkaPrefix("a.").add(Topics.MANIFESTS.name()));
      }

      void needsKafka(Map<String, Object> client, byte[] value) throws Exception {
        PrefixedClients.consumer(client, new StringDeserializer(), new ByteArrayDeserializer());
        PrefixedClients.producer(client, new StringSerializer(), new ByteArraySerializer());
        new SchemaTopic(client)
            .find(KnownSchemas.OF_PROCESS.findMissing(List.of(value)), Duration.ofSeconds(1))
            .values()
            .forEach(KnownSchemas.OF_PROCESS::learn);
      }
      """;

  /** Avro's trust is global, so each first use needs a new JVM. */
  @ParameterizedTest
  @ValueSource(strings = {"build", "decode"})
  void aProgramRunsInANewJvm(String firstUse, @TempDir Path folder) throws Exception {
    Path errors = folder.resolve("errors");
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Files.writeString(folder.resolve("Program.java"), PROGRAM).toString(),
                firstUse,
                HexFormat.of().formatHex(new EventCodec().encode(submission())))
            .redirectError(errors.toFile())
            .start();
    try (var output = program.inputReader()) {
      String printed = output.readAllAsString();

      assertThat(program.waitFor()).as("%s", Files.readString(errors)).isZero();
      assertThat(printed).contains("APPLY a.capi.manifests.v1");
    } finally {
      program.destroy();
    }
  }

  @Test
  void avroTrustsOnlyTheGeneratedClasses() {
    ClassSecurityValidator.validate(submission().getClass());

    assertThatThrownBy(() -> ClassSecurityValidator.validate(EventCodec.class))
        .isInstanceOf(SecurityException.class);
  }

  private static ManifestSubmitted submission() {
    return ManifestSubmitted.newBuilder().setId("1").setManifest("{}").build();
  }
}
