package io.clusterapi.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.driver.CloudFailure.Category;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each answer of a cloud has other IDs. A condition that showed them would change at each try. */
class SteadyMessagesTest {
  private static final String ID = "3a77e4d9-4793-4943-939c-2962432aad02";

  private static String shown(String said) {
    return new CloudFailure(Category.UNAUTHORIZED, "", said.replace("UUID", ID), Optional.empty())
        .asFailure()
        .getMessage();
  }

  @Test
  void aConditionShowsNothingThatBelongsToOneCall() {
    assertThat(
            shown(
                "AADSTS7000215: Invalid client secret.\r\nTrace ID: UUID\r\nCorrelation ID: UUID\r\nTimestamp: 2027-01-04 09:00:01Z"))
        .isEqualTo("AADSTS7000215: Invalid client secret.");
    assertThat(shown("Not authorized. Encoded authorization failure message: Zk3_a-9xQ"))
        .isEqualTo("Not authorized.");
    assertThat(shown("Denied (Service: Ec2, Status Code: 403, Request ID: UUID)"))
        .isEqualTo("Denied (Service: Ec2, Status Code: 403)");
    assertThat(shown("Refused.\nRequestId:UUID\nTime:2027-01-04T09:00:01.1234567Z"))
        .isEqualTo("Refused.");
    assertThat(shown("Not valid. The tracking id is 'UUID'. See the details."))
        .isEqualTo("Not valid. See the details.");
  }

  @Test
  void theIdsOfResourcesStay() {
    assertThat(shown("The subscription 'UUID' has no client with object id 'UUID'."))
        .isEqualTo("The subscription '%s' has no client with object id '%s'.", ID, ID);
  }
}
