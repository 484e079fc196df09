package io.clusterapi.model.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextRedactionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [a: Invalid value: "x: y": too long, b: Duplicate value: 4711] | [a: Invalid value: [hidden]: too long, b: Duplicate value: [hidden]]
          a: Unsupported value: {"b":["}"]}: supported values: "c" | a: Unsupported value: [hidden]: supported values: "c"
          a: Invalid value: map[string]string{"b":"c"}: is wrong | a: Invalid value: [hidden]: is wrong
          field is immutable, stored is {"a":"b"}; b: Required value | field is immutable, stored is [hidden]; b: Required value
          a: Invalid value: "cut off | a: Invalid value: [hidden]
          got -----BEGIN PRIVATE KEY-----\\nMIIE\\n-----END PRIVATE KEY----- twice | got [hidden] twice
          tls.key is LS0tLS1CRUdJTiBSU0E= now | tls.key is [hidden] now
          jdbc:postgresql://db/capi?password=a;b&ssl=true | jdbc:postgresql://db/capi?password=[hidden]&ssl=true
          sent {"clientSecret": "a \\" b", "id": "c"} | sent {"clientSecret": [hidden], "id": "c"}
          join --certificate-key 0a1b --v=2 | join --certificate-key [hidden] --v=2
          with Authorization: Basic bWU6cHc= | with Authorization: Basic [hidden]
          GET https://me:p@ss@example.org/a?X-Amz-Signature=0a1b | GET https://[hidden]@example.org/a?X-Amz-Signature=[hidden]
          abcdef.0123456789abcdef has expired | [hidden] has expired
          eyJhbGciOiJSUzI1NiJ9.e30.x of ASIAIOSFODNN7EXAMPLE | [hidden] of [hidden]
          Unrecognized token 'hunter2': was expecting | Unrecognized token [hidden]: was expecting
          """)
  void aSecretIsHiddenAndASecondPassChangesNothing(String text, String shown) {
    assertThat(TextRedaction.redact(text)).isEqualTo(shown);
    assertThat(TextRedaction.redact(shown)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec.clientSecret: Required value",
        "spec.maxSurge: Invalid value: 0 removes a Machine before it adds one",
        "Creating a bootstrap token: Secret default/a-token does not exist",
        "the Basic SKU has no zones",
        "cannot pull registry:5000/a@sha256:e6a2eb8581237ab72a4f494f30285ec12a9694d750b97857",
        "https://0123456789ABCDEF0123456789ABCDEF.gr7.eu-west-1.eks.amazonaws.com does not answer",
        "/subscriptions/0000/resourceGroups/a/providers/Microsoft.Compute/virtualMachines/a-1",
        "by https://issuer.example.org#ada@example.org with kubectl",
      })
  void namesIdsAndProseStay(String text) {
    assertThat(TextRedaction.redact(text)).isEqualTo(text);
  }

  @Property(tries = 300)
  void onlyTheWriterSeesAStoredValue(
      @ForAll @Chars({'a', '"', '\\', ':', '.', '}', '\n'}) @StringLength(max = 200) String value) {
    TextNode stored = TextNode.valueOf(value);
    FieldError error = FieldError.immutable("spec.a", TextNode.valueOf("new"), stored, "keep it");

    assertThat(error.answer())
        .as("the form that released gateways redact")
        .contains("stored is " + stored);
    assertThat(error.publicDetail()).isEqualTo("field is immutable: keep it");
    assertThat(TextRedaction.redactAnswer(error.answer(), "\"new\""))
        .endsWith("\"new\": field is immutable, stored is [hidden]: keep it");
  }

  @Test
  void aLongStoredValueIsHiddenEvenIfTheSubmittedValueStartsTheSameWay() {
    String start = "\"" + "a".repeat(150);

    assertThat(TextRedaction.redactAnswer("stored is " + start + "old\"", start + "new\""))
        .isEqualTo("stored is [hidden]");
  }

  @Test
  void dotsInAStoredValueAreNotMistakenForTruncation() {
    assertThat(TextRedaction.redact("stored is \"" + "a".repeat(119) + "...rest\": keep it"))
        .isEqualTo("stored is [hidden]: keep it");
  }

  @Property(tries = 300)
  void theAnswerToAWriterLosesAnyValueAndKeepsItsRule(
      @ForAll @Chars({'a', '"', '\\', ':', ' ', '}', '\n'}) @StringLength(max = 200) String value) {
    for (FieldError error :
        List.of(
            FieldError.invalid("spec.a", value, "must be b"),
            FieldError.invalid("spec.a", TextNode.valueOf(value), "must be b"))) {
      assertThat(TextRedaction.redact(error.answer()))
          .isEqualTo("spec.a: Invalid value: [hidden]: must be b");
      assertThat(error).hasToString("spec.a: Invalid value: must be b");
    }
  }

  @Test
  void knownSecretsAreHiddenAlsoInPart() {
    List<String> secrets = List.of("hunter2", "a", "first line\n  0123456789abcdefghij");

    assertThat(TextRedaction.redact("a hunter2 and 0123456789abcdefg...", secrets))
        .isEqualTo("a [hidden] and [hidden]...");
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql://me:a/b#c@db/capi, postgresql://[hidden]@db/capi",
    "me:hunter2@kafka:9092, [hidden]@kafka:9092",
    "me@kafka:9092, me@kafka:9092",
    "host=db password=two words, host=db password=[hidden]"
  })
  void aMalformedAddressLosesItsPassword(String address, String shown) {
    assertThat(TextRedaction.redactAddress(address)).isEqualTo(shown);
  }

  /** Quadratic work would take hours. */
  @ParameterizedTest
  @Timeout(value = 480, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @ValueSource(
      strings = {"a.", "://a", "token=\"\\", "Invalid value: {", "-----BEGIN A-----", "eyJ"})
  void aHugeTextIsRedactedToItsEnd(String part) {
    String text = part.repeat(500_000 / part.length()) + " @ password=hunter2";

    assertThat(TextRedaction.redact(text).endsWith("hunter2")).isFalse();
  }
}
