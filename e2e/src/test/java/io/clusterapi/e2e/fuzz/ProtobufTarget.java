package io.clusterapi.e2e.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import java.util.List;
import java.util.stream.Stream;

/**
 * The input is a request body in Kubernetes' protobuf format. An accepted body must be valid for
 * protobuf's own parser, and mean the same after that parser has written it again.
 */
final class ProtobufTarget implements FuzzTarget {
  private static final String TYPE = "application/vnd.kubernetes.protobuf";
  private static final ByteString MAGIC = ByteString.copyFromUtf8("k8s\0");
  private static final int OBJECT_FIELD = 2;

  /** The kinds that clients send in this format, but that no manifest contains. */
  private static final List<String> REQUEST_KINDS =
      List.of(
          "v1 DeleteOptions",
          "authentication.k8s.io/v1 TokenRequest",
          "authentication.k8s.io/v1 SelfSubjectReview",
          "authorization.k8s.io/v1 SelfSubjectAccessReview",
          "authorization.k8s.io/v1 SelfSubjectRulesReview");

  @Override
  public boolean accepts(byte[] input) throws InvalidProtocolBufferException {
    ObjectNode object;
    try {
      object = Bodies.object(input, TYPE);
    } catch (ApiFailure e) {
      assertThat(e.code()).isIn(400, 413, 415);
      return false;
    }
    UnknownFieldSet envelope =
        UnknownFieldSet.parseFrom(ByteString.copyFrom(input).substring(MAGIC.size()));
    List<ByteString> contents = envelope.getField(OBJECT_FIELD).getLengthDelimitedList();
    ByteString content = contents.isEmpty() ? ByteString.EMPTY : contents.getLast();
    ByteString rewritten =
        MAGIC
            .concat(envelope.toByteString())
            .concat(field(OBJECT_FIELD, UnknownFieldSet.parseFrom(content).toByteString()));
    assertThat((Object) Bodies.object(rewritten.toByteArray(), TYPE)).isEqualTo(object);
    return true;
  }

  @Override
  public Stream<byte[]> seeds() {
    return Stream.concat(
        ProjectFiles.objects()
            .filter(object -> object.path("apiVersion").asText().matches("(rbac.*/)?v1"))
            .map(ProtobufTarget::encode),
        REQUEST_KINDS.stream()
            .map(type -> type.split(" "))
            .map(type -> body(type[0], type[1], ByteString.EMPTY)));
  }

  /** Encodes the metadata, and the data of a Secret or a ConfigMap. */
  private static byte[] encode(ObjectNode object) {
    ByteString metadata =
        field(1, object.at("/metadata/name").asText())
            .concat(field(3, object.at("/metadata/namespace").asText()))
            .concat(map(11, object.at("/metadata/labels")));
    return body(
        object.path("apiVersion").asText(),
        object.path("kind").asText(),
        field(1, metadata)
            .concat(map(2, object.path("data")))
            .concat(map(4, object.path("stringData"))));
  }

  private static byte[] body(String apiVersion, String kind, ByteString object) {
    return MAGIC
        .concat(field(1, field(1, apiVersion).concat(field(2, kind))))
        .concat(field(OBJECT_FIELD, object))
        .toByteArray();
  }

  private static ByteString map(int number, JsonNode map) {
    return map.propertyStream()
        .map(entry -> field(1, entry.getKey()).concat(field(2, entry.getValue().asText())))
        .map(entry -> field(number, entry))
        .reduce(ByteString.EMPTY, ByteString::concat);
  }

  private static ByteString field(int number, String text) {
    return field(number, ByteString.copyFromUtf8(text));
  }

  private static ByteString field(int number, ByteString content) {
    return UnknownFieldSet.newBuilder()
        .addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(content).build())
        .build()
        .toByteString();
  }
}
