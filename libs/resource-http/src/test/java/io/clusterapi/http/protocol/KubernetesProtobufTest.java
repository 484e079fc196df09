package io.clusterapi.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What clients in Go send of Kubernetes' own kinds. */
class KubernetesProtobufTest {

  /** Writes the fields of a message. */
  private interface Fields {
    void into(CodedOutputStream out) throws IOException;
  }

  /** A controller's Secret has the object it was made for as its owner. */
  @Test
  void ownersAreRead() throws IOException {
    byte[] owner =
        message(out -> {
          out.writeString(1, "Cluster");
          out.writeString(3, "demo");
          out.writeString(4, "uid-1");
          out.writeString(5, "cluster.x-k8s.io/v1beta2");
          out.writeBool(6, true);
          out.writeBool(7, false);
        });
    byte[] metadata =
        message(out -> {
          out.writeString(1, "s");
          out.writeByteArray(13, owner);
          out.writeString(15, "");
        });
    byte[] secret = message(out -> out.writeByteArray(1, metadata));

    assertThat(KubernetesProtobuf.decode(sent("Secret", secret)))
        .isEqualTo(
            Mapper.json()
                .readTree(
                    """
                    {"apiVersion":"v1","kind":"Secret","metadata":{"name":"s","ownerReferences":[
                      {"kind":"Cluster","name":"demo","uid":"uid-1",
                       "apiVersion":"cluster.x-k8s.io/v1beta2",
                       "controller":true,"blockOwnerDeletion":false}]}}
                    """));
  }

  @Test
  void aGracePeriodAndTheFinalizersOfANamespaceAreRead() throws IOException {
    byte[] options = message(out -> out.writeInt64(1, 0));
    byte[] spec = message(out -> out.writeString(1, "example.com/keep"));
    byte[] namespace = message(out -> out.writeByteArray(2, spec));

    assertThat(
            List.of(
                KubernetesProtobuf.decode(sent("DeleteOptions", options))
                    .path("gracePeriodSeconds")
                    .asText(),
                KubernetesProtobuf.decode(sent("Namespace", namespace))
                    .at("/spec/finalizers/0")
                    .asText()))
        .containsExactly("0", "example.com/keep");
  }

  private static byte[] sent(String kind, byte[] object) throws IOException {
    byte[] type =
        message(out -> {
          out.writeString(1, "v1");
          out.writeString(2, kind);
        });
    return message(out -> {
      out.writeRawBytes(new byte[] {'k', '8', 's', 0});
      out.writeByteArray(1, type);
      out.writeByteArray(2, object);
    });
  }

  private static byte[] message(Fields fields) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    fields.into(out);
    out.flush();
    return bytes.toByteArray();
  }
}
