package io.clusterapi.provider.check.planning;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the messages of controllers and drivers into findings. Such a message has the form {@code
 * FIELD: FOUND: REMEDY}, of which the first and the last part are optional.
 */
public final class Complaints {

  private static final Pattern FIELD = Pattern.compile("(spec\\.[\\w.\\[\\]]*[\\w\\]]): ");
  private static final Pattern REMEDY =
      Pattern.compile(
          "[:.] ((?i:add|apply|ask|check|choose|correct|create|have|leave|load|name|omit|publish"
              + "|remove|run|set|specify|start|use|write) .*)");

  /** A check does not try again, and its user has applied no template yet. */
  private static final Pattern OF_OPERATIONS =
      Pattern.compile("; the provider (checks|tries|waits).*| in a new template");

  private static final Set<String> LOGINS = Set.of(Subjects.CREDENTIALS, Subjects.ENGINE);

  private static final int MOST_NAMES = 8;

  private Complaints() {}

  /** The first names and the number of the others. A caller without a role lacks all rights. */
  public static String list(Collection<String> names) {
    return names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and %d more".formatted(names.size() - MOST_NAMES) : "");
  }

  /** A failed finding. A field or remedy in the message replaces that of the question. */
  public static Finding failed(Question question, Site site, String message) {
    String text = OF_OPERATIONS.matcher(message).replaceAll("");
    FieldRef field = question.field();
    Matcher named = FIELD.matcher(text);
    if (named.lookingAt()) {
      FieldRef own = site.field(named.group(1));
      if (question.subject().equals(Subjects.IMAGE) && own.path().endsWith("instanceType")) {
        return question.unknown("The image depends on the instance type", "Correct the type first");
      }
      field = field.path().replaceAll("\\[\\d+]", "[]").equals(own.path()) ? field : own;
      text = text.substring(named.end());
    }
    Matcher remedy = REMEDY.matcher(text);
    return remedy.find()
        ? field.failed(
            question.subject(),
            capitalize(text.substring(0, remedy.start())),
            capitalize(inUsersTerms(remedy.group(1), question, site)))
        : field.failed(question.subject(), capitalize(text), question.remedy());
  }

  /** Names a machine's field by its path in the template. */
  private static String inUsersTerms(String remedy, Question question, Site site) {
    String prefix = site.field("spec.").path();
    return LOGINS.contains(question.subject())
        ? remedy
        : remedy.replaceAll("\\bset spec\\.", "set " + prefix);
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
      return failed(question, site, failure.message());
    }
    String said = OF_OPERATIONS.matcher(failure.message()).replaceAll("");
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
      case NOT_YET -> failure.code().isEmpty() && failure.message().contains("spec.");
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
