package io.clusterapi.e2e.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds an edit of a field that a new object could have too. If a value needs other fields, the
 * search follows the errors, as a user would: it changes the fields that an error is about.
 */
final class ValidEdits {
  private static final int MOST_REPAIRS = 4;
  private static final int MOST_ATTEMPTS = 1_500;

  private final Subject subject;
  private final ObjectNode declared;
  private final List<String> fields;
  private int attempts;

  ValidEdits(Subject subject) {
    this.subject = subject;
    this.declared = subject.declared();
    this.fields = SchemaEdits.fields(subject.kind());
  }

  Optional<Edit> find(String field) {
    List<String> hints =
        candidatesOf(field, List.of()).stream()
            .limit(1)
            .flatMap(edit -> errorsOf(edit).stream())
            .filter(error -> pathOf(error).equals(field))
            .flatMap(error -> valuesIn(error).stream())
            .toList();
    List<Edit> candidates = candidatesOf(field, hints);
    attempts = 0;
    for (int repairs = 0; repairs <= MOST_REPAIRS; repairs++) {
      for (Edit candidate : candidates) {
        Optional<Edit> found = repair(candidate, errorsOf(candidate), repairs);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** An edit that the rules forbid because of this field, or of the section that contains it. */
  Optional<Edit> findForbidden(String field) {
    return candidatesOf(field, List.of()).stream()
        .filter(edit ->
            errorsOf(edit).stream()
                .filter(error -> error.type() == FieldError.Type.FORBIDDEN)
                .anyMatch(error -> isIn(pathOf(error), field)))
        .findFirst();
  }

  private List<Edit> candidatesOf(String field, List<String> hints) {
    return SchemaEdits.candidates(subject.kind(), declared, field, hints);
  }

  /** The words of an error that may be allowed values. */
  private static List<String> valuesIn(FieldError error) {
    return Stream.of(error.detail().split("\\W+"))
        .filter(word -> word.matches("[A-Z\\d].*"))
        .toList();
  }

  List<FieldError> errorsOf(Edit edit) {
    attempts++;
    return subject.errorsOf(edit.applyTo(declared));
  }

  private Optional<Edit> repair(Edit edit, List<FieldError> errors, int repairs) {
    if (errors.isEmpty() || repairs == 0) {
      return Optional.of(edit).filter(_ -> errors.isEmpty());
    }
    FieldError error = errors.getFirst();
    ObjectNode edited = edit.applyTo(declared);
    for (String other : suspects(error).filter(one -> !one.equals(edit.field())).toList()) {
      for (Edit addition : SchemaEdits.candidates(subject.kind(), edited, other, valuesIn(error))) {
        if (attempts > MOST_ATTEMPTS) {
          return Optional.empty();
        }
        Edit both = edit.plus(addition);
        List<FieldError> remaining = errorsOf(both);
        Optional<Edit> found =
            remaining.stream().anyMatch(one -> one.toString().equals(error.toString()))
                ? Optional.empty()
                : repair(both, remaining, repairs - 1);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** The fields at the error's path, then the siblings, and then the others that it names. */
  private Stream<String> suspects(FieldError error) {
    String path = pathOf(error);
    List<String> words = List.of(error.detail().split("\\W+"));
    return Stream.of(
            fields.stream().filter(field -> isIn(path, field)),
            fields.stream().filter(field -> parentOf(field).equals(parentOf(path))),
            fields.stream()
                .filter(field -> isIn(parentOf(parentOf(path)), field))
                .filter(field -> words.contains(field.substring(field.lastIndexOf('.') + 1))))
        .flatMap(some -> some)
        .distinct();
  }

  private static String pathOf(FieldError error) {
    return error.path().replaceAll("\\[.*?]", "");
  }

  private static String parentOf(String path) {
    return path.replaceFirst("\\.\\w+$", "");
  }

  private static boolean isIn(String section, String field) {
    return (field + ".").startsWith(section + ".");
  }
}
