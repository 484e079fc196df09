package io.clusterapi.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.pinned.EndOfLifeDates;
import io.clusterapi.model.pinned.PinnedFacts;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndOfLifeDatesTest {
  @Test
  void everyKnownReleaseHasADate() {
    EndOfLifeDates dates = new EndOfLifeDates(List.of());

    assertThat(PinnedFacts.values("kubernetes.releases"))
        .isNotEmpty()
        .allMatch(version -> dates.find(null, version).isPresent());
    assertThat(dates.find(null, "v1.350.0")).isEmpty();
  }

  @Test
  void theUsersDatesExtendAndOverrideThePinnedOnes() {
    EndOfLifeDates dates = new EndOfLifeDates(List.of("1.35=2030-01-01", " v1.60=2035-06-28"));

    assertThat(dates.find(null, "v1.35.7")).contains(LocalDate.of(2030, 1, 1));
    assertThat(dates.find(null, "v1.60.0-rc.1")).contains(LocalDate.of(2035, 6, 28));
  }

  @Test
  void aManagedServiceHasOnlyItsOwnDates() {
    EndOfLifeDates dates = new EndOfLifeDates(List.of("eks/1.35=2027-03-27"));

    assertThat(dates.find("EKS", "v1.35")).contains(LocalDate.of(2027, 3, 27));
    assertThat(dates.find("AKS", "v1.35.7")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1.39,write MINOR=DATE",
    "1.39.1=2028-06-28,write MINOR=DATE",
    "1.39=2028-02-30,a valid calendar date",
    "gke/1.39=2028-06-28,the managed services are"
  })
  void anInvalidEntryIsRejectedWithItsFix(String entry, String fix) {
    assertThatThrownBy(() -> new EndOfLifeDates(List.of(entry)))
        .hasMessageContainingAll(EndOfLifeDates.SETTING, entry, fix);
  }
}
