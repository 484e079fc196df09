package io.clusterapi.gateway.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.ManifestSubmitted;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.schemas.EventCodec;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubmissionTest {
  private static final byte[] TEXT = "kind: A".getBytes(UTF_8);

  private final EventCodec codec = new EventCodec();
  private final byte[] avro =
      codec.encode(new ManifestSubmitted("7", ManifestAction.DELETE, "kind: A", "", false));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "capi-acton=delete",
        "capi-namepsace=a",
        "capi-ns=a",
        "capi-dry-rn=true",
        "Capi-Action=delete",
        "capi_namespace=a",
        "X-Capi-Id=1",
        "dryRun=All",
        "capi-dry-run=yes",
        "capi-dry-run",
        "capi-action=apply capi-action=delete"
      })
  void aHeaderThatWouldNotBeObeyedIsRefusedByName(String headers) {
    assertThatThrownBy(() -> Submission.read(record(0, "k", TEXT, headers.split(" ")), codec))
        .hasMessageStartingWith("header " + headers.split("=")[0]);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"capi-action=apply", "capi-dry-run=true", "capi-namespace=a", "capi-id=8"})
  void aHeaderMustNotContradictItsField(String header) {
    assertThatThrownBy(() -> Submission.read(record(0, "k", avro, header), codec))
        .hasMessageContaining("set only the field");
  }

  @Test
  void headersThatAgreeAndThoseOfOtherToolsPass() {
    assertThat(
            Submission.read(
                    record(
                        0,
                        "k",
                        avro,
                        "capi-action=DELETE",
                        "capi-namespace=default",
                        "b3=1",
                        "capital=Oslo"),
                    codec)
                .id())
        .isEqualTo("7");
  }

  @Test
  void aSchemaWithOtherFieldsIsRefused() {
    Schema newer =
        new Schema.Parser()
            .parse(ManifestSubmitted.getClassSchema().toString().replace("dryRun", "orphan"));

    assertThatThrownBy(() -> Submission.read(record(0, "k", avro), new EventCodec(_ -> newer)))
        .hasMessageContaining("different fields");
  }

  @Test
  void aRefusalHasTheSendersIdAndAction() {
    for (var record :
        List.of(record(0, "k", avro), record(0, "k", null, "capi-id=7", "capi-action=delete"))) {
      assertThat(Submission.refuse(record, codec, ApiFailure.badRequest("no")))
          .extracting(
              ManifestResult::getSubmission, ManifestResult::getAction, ManifestResult::getTotal)
          .containsExactly("7", ManifestAction.DELETE, 1);
    }
  }

  @Test
  void onlyTheSameIdKeySourceAndContentAreARepeat() {
    assertThat(identity(record(0, "k", TEXT, "capi-id=1")))
        .isEqualTo(identity(record(1, "k", TEXT, "ce_id=1")));
    assertThat(
            Stream.of(
                    record(0, "k", TEXT),
                    record(1, "k", TEXT),
                    record(0, "k", TEXT, "capi-id=1"),
                    record(0, "k", TEXT, "capi-id=2"),
                    record(0, "other", TEXT, "capi-id=1"),
                    record(0, "k", "kind: B".getBytes(UTF_8), "capi-id=1"),
                    record(0, "k", TEXT, "capi-id=1", "ce_source=other"),
                    record(0, "k", TEXT, "capi-id=1", "capi-action=delete"),
                    record(0, "k", TEXT, "capi-id=1", "capi-namespace=other"))
                .map(this::identity))
        .doesNotHaveDuplicates();
  }

  private String identity(ConsumerRecord<byte[], byte[]> record) {
    return Submission.read(record, codec).identity();
  }

  static ConsumerRecord<byte[], byte[]> record(
      long offset, String key, byte[] value, String... headers) {
    var record = new ConsumerRecord<>("manifests", 0, offset, key.getBytes(UTF_8), value);
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      record.headers().add(parts[0], parts.length == 1 ? null : parts[1].getBytes(UTF_8));
    }
    return record;
  }
}
