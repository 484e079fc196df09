package io.clusterapi.loop.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldValidation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans objects of one kind without each of their optional fields. Objects with every field filled
 * are made from the schema; then each field and each subtree is left out, set to null and set to
 * empty, one at a time. What the API admits is planned when it is new and when it is in use. What
 * the API refuses has to be refused with the field's name.
 *
 * @param failures planners that threw and refusals that name no field
 * @param unfilled fields for which no value was found that is accepted
 */
public record OptionalFields(List<String> failures, Set<String> unfilled) {

  /** A service's planners with one cluster. Whatever goes wrong in them is thrown. */
  public interface Planners {
    /**
     * Plans an object that is new. Answers whether it is acted upon; false means that the service
     * refuses it.
     */
    boolean create(HasMetadata object);

    /** Goes on from {@link #create} until everything is made, and answers the object. */
    HasMetadata use();

    /** Plans the object that was last in use as if it had been declared like this. */
    void change(HasMetadata object);
  }

  /**
   * @param valid an object that is admitted and acted upon
   * @param values JSON by path, for fields whose value cannot be guessed
   */
  public static OptionalFields leaveOut(
      Kind kind, ObjectNode valid, Map<String, String> values, Planners planners) {
    return leaveOut(kind, valid, values, planners, 1);
  }

  /** The same for a sample: each field is left out once in so many turns. */
  public static OptionalFields leaveOut(
      Kind kind, ObjectNode valid, Map<String, String> values, Planners planners, int turns) {
    FilledObjects filled =
        new FilledObjects(kind, valid, values, object -> actedUpon(kind, object, planners));
    List<String> failures = new ArrayList<>();
    for (FilledObjects.Filled object : filled.objects()) {
      leaveOut(kind, object, field -> Samples.hasTurn(field, turns), planners, failures);
    }
    return new OptionalFields(failures, filled.unfilled());
  }

  private static void leaveOut(
      Kind kind,
      FilledObjects.Filled filled,
      Predicate<String> wanted,
      Planners planners,
      List<String> failures) {
    Omission.Result created = Omission.of(kind, filled.object(), filled, wanted);
    failures.addAll(created.unclear());
    Set<String> refused = new HashSet<>();
    for (Omission omission : created.admitted()) {
      HasMetadata without = Mapper.fromTree(omission.stored(), kind.type());
      attempt(
          omission + ", new",
          () -> {
            if (!planners.create(without)) {
              refused.add(omission.toString());
            }
          },
          failures);
    }
    List<HasMetadata> used = new ArrayList<>();
    attempt(
        kind.kind() + " with every field",
        () -> {
          planners.create(read(kind, filled.object()));
          used.add(planners.use());
        },
        failures);
    for (HasMetadata one : used) {
      for (Omission omission : Omission.of(kind, Mapper.toTree(one), filled, wanted).admitted()) {
        // What the service refuses when it is new gets into use by a later change only.
        if (!refused.contains(omission.toString()) || mayBecome(kind, one, omission)) {
          HasMetadata without = Mapper.fromTree(omission.stored(), kind.type());
          attempt(omission + ", in use", () -> planners.change(without), failures);
        }
      }
    }
  }

  private static boolean mayBecome(Kind kind, HasMetadata used, Omission omission) {
    try {
      Optional<ObjectNode> existing = Optional.of(Mapper.toTree(used));
      return Admission.admit(kind, omission.stored(), existing, FieldValidation.STRICT) != null;
    } catch (AdmissionRefused _) {
      return false;
    }
  }

  private static void attempt(String what, Runnable plan, List<String> failures) {
    try {
      plan.run();
    } catch (RuntimeException | AssertionError e) {
      String where =
          Stream.of(e.getStackTrace())
              .filter(frame -> frame.getClassName().startsWith("io.clusterapi"))
              .findFirst()
              .map(frame -> " at " + frame)
              .orElse("");
      failures.add(what + ": " + e + where);
    }
  }

  private static boolean actedUpon(Kind kind, ObjectNode object, Planners planners) {
    HasMetadata stored;
    try {
      stored = read(kind, object);
    } catch (AdmissionRefused _) {
      return false;
    }
    try {
      return planners.create(stored);
    } catch (RuntimeException | AssertionError _) {
      // Told when the object is planned with every field.
      return true;
    }
  }

  private static HasMetadata read(Kind kind, ObjectNode object) {
    return Mapper.fromTree(
        Admission.admit(kind, object, Optional.empty(), FieldValidation.STRICT).object(),
        kind.type());
  }
}
