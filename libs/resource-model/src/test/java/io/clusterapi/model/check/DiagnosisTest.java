package io.clusterapi.model.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiagnosisTest {
  @Test
  void onlyTheMessageSpeaksOfTemplatesAndRetries() {
    Diagnosis diagnosis =
        Diagnosis.at("spec.folder", "x does not exist")
            .fixInTemplate("correct it", ", or create it")
            .meanwhile("the provider waits");

    assertThat(diagnosis.message())
        .isEqualTo(
            "spec.folder: x does not exist: correct it in a new template, or create it; the"
                + " provider waits");
    assertThat(diagnosis.describe()).isEqualTo("x does not exist: correct it, or create it");
  }

  @Test
  void aFixNamesItsPathAsTheUserKnowsIt() {
    Diagnosis diagnosis = Diagnosis.of("No image").fix("Set").naming("spec.ami", true, ". Or not");

    assertThat(diagnosis.message()).isEqualTo("No image. Set spec.ami in a new template. Or not");
    assertThat(diagnosis.describeFix(path -> "spec.template." + path))
        .isEqualTo("Set spec.template.spec.ami. Or not");
  }

  @Test
  void wordsAloneAreNeitherAFieldNorAFix() {
    assertThat(Diagnosis.of("spec.x: wrong: correct it").isActionable()).isFalse();
  }
}
