package io.clusterapi.benchmarks.copies;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterapi.aws.planning.AwsNames;
import io.clusterapi.benchmarks.copies.Identity.Copy;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
  private static final String UID = "3574fbe5-325f-4460-8251-a7a881685599";
  private static final String VPC = "vpc-047989a2b700fb7ad";
  private static final String IMAGE = "ami-0a6c6f31a78303018";
  private static final String GROUP = "apiserver-target-vn8zd";
  private static final String ADDRESS = "127.90.128.1";

  private final Copy copy = identity(ADDRESS).copy(27);

  private static Identity identity(String address) {
    return new Identity(List.of(UID), UID, String.join(" ", VPC, IMAGE, GROUP), address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.64.0.1", ADDRESS, "127.254.255.254"})
  void noTwoClustersOfTheLargestFleetShareANameAnAddressOrAnId(String address) {
    Identity identity = identity(address);
    List<Copy> copies = IntStream.range(1, Copies.MOST).mapToObj(identity::copy).toList();

    for (String word : List.of(Identity.NAME, address, UID, VPC)) {
      assertThat(copies.stream().map(each -> each.rename(word)).distinct())
          .as(word)
          .hasSize(copies.size())
          .doesNotContain(word);
    }
  }

  @Test
  void anIdKeepsItsFormAndTheImageStays() {
    assertThat(copy.rename(VPC)).matches("vpc-0[0-9a-f]{16}");
    assertThat(copy.rename(UID)).matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    assertThat(copy.rename(IMAGE)).isEqualTo(IMAGE);
  }

  @Test
  void theTargetGroupIsNamedAfterTheNewUid() {
    assertThat(AwsNames.targetGroup(copy.rename(UID), "target-group"))
        .startsWith(copy.rename(GROUP));
  }

  @Test
  void bytesAroundAWordStayAsTheyAre() {
    byte[] avro = "..fleet-0000.".getBytes(UTF_8);
    byte[] expected = "..fleet-0027.".getBytes(UTF_8);
    avro[0] = expected[0] = (byte) 0xc3;

    assertThat(copy.rename(avro)).isEqualTo(expected);
  }

  @Test
  void aKubeconfigInBase64GetsTheNewAddress() {
    String encoded = Base64.getEncoder().encodeToString(("server: " + ADDRESS).getBytes(UTF_8));

    assertThat(Base64.getDecoder().decode(copy.renameBase64(encoded)))
        .asString(UTF_8)
        .isEqualTo("server: " + copy.rename(ADDRESS));
  }

  @Test
  void aReplacementOfAnotherLengthIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Stencil("a b", List.of("a")).fill(Map.of("a", "aa")))
        .withMessage("aa is not as long as a.");
  }
}
