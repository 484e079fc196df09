package io.clusterapi.model.check;

import io.clusterapi.model.schema.FieldError;
import java.util.function.UnaryOperator;

/**
 * What is wrong with a declared object, and how to fix it. A condition shows the whole message, and
 * a check shows the parts in separate columns.
 *
 * @param field the path in the object; empty if the problem concerns no single field
 * @param message the parts as one text, with the words that apply only to a stored object
 */
public record Diagnosis(String field, String found, Fix fix, String message) {
  private static final String IN_TEMPLATE = " in a new template";

  /** Advice, which is empty if none is known. It may name a path between its two texts. */
  public record Fix(String text, String path, String rest) {
    static final Fix NONE = new Fix("", "", "");
  }

  public static Diagnosis of(String found) {
    return new Diagnosis("", found, Fix.NONE, found);
  }

  /** The diagnosis of a stored value that admission would reject. */
  public static Diagnosis of(FieldError error) {
    return new Diagnosis(error.path(), error.publicText(), Fix.NONE, error.toString());
  }

  /** A diagnosis whose message begins with the field. */
  public static Diagnosis at(String field, String found) {
    return new Diagnosis(field, found, Fix.NONE, field + ": " + found);
  }

  /** Sets the field without changing the message. */
  public Diagnosis about(String path) {
    return new Diagnosis(path, found, fix, message);
  }

  /** Adds a fix. One that begins with a capital letter is a sentence of its own. */
  public Diagnosis fix(String advice) {
    return new Diagnosis(field, found, new Fix(advice, "", ""), join(message, advice));
  }

  /** Adds a fix that a stored machine can get only from a new template. */
  public Diagnosis fixInTemplate(String advice) {
    return fixInTemplate(advice, "");
  }

  /** The same for a fix that continues after the mention of the template. */
  public Diagnosis fixInTemplate(String advice, String rest) {
    return new Diagnosis(
        field, found, new Fix(advice, "", rest), join(message, advice + IN_TEMPLATE + rest));
  }

  /** Continues the fix with a path, which a check names as it is in the user's template. */
  public Diagnosis naming(String path, boolean inTemplate, String rest) {
    return new Diagnosis(
        field,
        found,
        new Fix(fix.text(), path, rest),
        message + " " + path + (inTemplate ? IN_TEMPLATE : "") + rest);
  }

  /** Continues the fix with alternatives, which begin with their own punctuation. */
  public Diagnosis suggest(String alternatives) {
    Fix longer = new Fix(fix.text(), fix.path(), fix.rest() + alternatives);
    return new Diagnosis(field, found, longer, message + alternatives);
  }

  /** Adds what the provider does next. A check does not try again, and omits it. */
  public Diagnosis meanwhile(String activity) {
    return new Diagnosis(field, found, fix, message + "; " + activity);
  }

  /** Begins the finding and the message with a context, such as the call that failed. */
  public Diagnosis within(String context) {
    return new Diagnosis(field, context + ": " + found, fix, context + ": " + message);
  }

  /** Whether it names something that the user can change. */
  public boolean isActionable() {
    return !field.isEmpty() || !fix.text().isEmpty();
  }

  /** The finding and the fix, for an object that is not stored yet. */
  public String describe() {
    return fix.text().isEmpty() ? found : join(found, describeFix(UnaryOperator.identity()));
  }

  /** The fix for an object that is not stored yet, with its path as the user knows it. */
  public String describeFix(UnaryOperator<String> usersPath) {
    return fix.text()
        + (fix.path().isEmpty() ? "" : " " + usersPath.apply(fix.path()))
        + fix.rest();
  }

  private static String join(String text, String advice) {
    return text + (Character.isUpperCase(advice.charAt(0)) ? ". " : ": ") + advice;
  }
}
