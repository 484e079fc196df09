package io.clusterapi.azure.cloud.aks;

import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;

/** Finds out whether the name of a resource without tags is free. */
final class VacancyDriver extends LookedUpDriver {
  private final ArmCalls calls;
  private final Absences absences;

  VacancyDriver(ArmCalls calls, Absences absences) {
    this.calls = calls;
    this.absences = absences;
  }

  @Override
  public String kind() {
    return AksParams.VACANCY_KIND;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.of(attempt.key()));
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    AksParams.Vacancy asked = attempt.parameters(AksParams.Vacancy.class);
    String question = attempt.owner().uid() + asked.id();
    return calls
        .find(attempt.account(), asked.type(), asked.id())
        .map(found -> {
          if (found == null && !absences.believed(question)) {
            throw EmbeddedDriver.lookingAgain(asked.id());
          }
          absences.found(question);
          if (found != null && !asked.usesExisting()) {
            throw EmbeddedDriver.taken(asked.type(), asked.id(), found);
          }
          return PartOutcome.ready(id, Map.of(AksParams.VACANT, Boolean.toString(found == null)));
        });
  }
}
