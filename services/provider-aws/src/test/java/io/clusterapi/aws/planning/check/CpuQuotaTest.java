package io.clusterapi.aws.planning.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuQuotaTest {
  @ParameterizedTest
  @CsvSource({
    "m7i-flex.large, L-1216C47A",
    "im4gn.large, L-1216C47A",
    "inf2.xlarge, L-1945791B",
    "dl1.24xlarge, L-6E869C2A",
    "trn1.2xlarge, L-2C3B7624",
    "hpc7g.4xlarge, L-F7808C92",
    "u-6tb1.metal, L-43DA4232",
    "mac2.metal,"
  })
  void allLettersBeforeTheGenerationChooseTheQuota(String type, String code) {
    assertThat(CpuQuota.of(type, false).map(CpuQuota::code)).isEqualTo(Optional.ofNullable(code));
  }
}
