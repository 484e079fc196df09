package io.clusterapi.provider.check.planning;

import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.secret.SecretValues;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns the diagnoses of controllers and drivers into findings. */
public final class Complaints {

  private static final Set<String> LOGINS = Set.of(Subjects.CREDENTIALS, Subjects.ENGINE);

  private static final int MOST_NAMES = 8;

  private Complaints() {}

  /** The first names and the number of the others. A caller without a role lacks all rights. */
  public static String list(Collection<String> names) {
    return names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and %d more".formatted(names.size() - MOST_NAMES) : "");
  }

  /** A failed finding. The field and the fix of the diagnosis override those of the question. */
  public static Finding failed(Question question, Site site, Diagnosis diagnosis) {
    FieldRef field = question.field();
    // The identity is a field of the cluster, even if a machine's check meets its problem.
    boolean ofCluster =
        site.group().isPresent() && diagnosis.field().startsWith("spec.identityRef");
    if (!diagnosis.field().isEmpty() && !ofCluster) {
      FieldRef own = site.field(diagnosis.field());
      if (question.subject().equals(Subjects.IMAGE) && own.path().endsWith("instanceType")) {
        return question.unknown(
            "The image was not checked, because that check needs a valid instance type",
            "Correct the instance type first");
      }
      field = field.path().replaceAll("\\[\\d+]", "[]").equals(own.path()) ? field : own;
    }
    String fix = diagnosis.describeFix(path -> site.field(path).path());
    return field.failed(
        question.subject(),
        capitalize(diagnosis.found()),
        fix.isEmpty() ? question.remedy() : capitalize(fix));
  }

  /**
   * The finding for a failed call.
   *
   * @param mayRefuse see {@link Probe}
   * @param rightsRemedy how the credentials get the rights of a check
   */
  public static Finding of(
      Question question, Site site, CloudException thrown, boolean mayRefuse, String rightsRemedy) {
    CloudFailure failure = thrown.failure();
    if (mayRefuse && isMistake(question, thrown)) {
      return failed(question, site, failure.diagnosis());
    }
    String said = failure.diagnosis().describe();
    return failure.category() == Category.UNAUTHORIZED && !SecretValues.isOutage(thrown.getCause())
        ? question.unknown(
            "Not checked, because the credentials lack permission. " + capitalize(said),
            rightsRemedy)
        : question.inconclusive("Not checked. " + capitalize(said));
  }

  private static boolean isMistake(Question question, CloudException thrown) {
    CloudFailure failure = thrown.failure();
    return switch (failure.category()) {
      case INVALID, NOT_FOUND, ENDED, ALREADY_EXISTS, QUOTA, NO_CAPACITY -> true;
      // A driver waits for a thing that the user has named. The cloud's own delays have a code.
      case NOT_YET -> failure.code().isEmpty() && failure.diagnosis().isActionable();
      case UNAUTHORIZED ->
          LOGINS.contains(question.subject()) && !SecretValues.isOutage(thrown.getCause());
      case CREDENTIALS_REFUSED -> LOGINS.contains(question.subject());
      case IN_USE, THROTTLED, TOKEN_USED, UNKNOWN_OUTCOME -> false;
    };
  }

  /** Leaves a name such as {@code vCenter} or {@code spec.region} as it is. */
  private static String capitalize(String text) {
    return text.matches("(?s)[a-z]+ .*")
        ? text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1)
        : text;
  }
}
