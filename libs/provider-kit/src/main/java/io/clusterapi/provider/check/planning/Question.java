package io.clusterapi.provider.check.planning;

import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;

/**
 * The subject of a finding, and the field that it concerns.
 *
 * @param remedy for a wrong value
 */
public record Question(String subject, FieldRef field, String remedy) {
  public Finding passed(String found) {
    return field.passed(subject, found);
  }

  public Finding failed(String found) {
    return field.failed(subject, found, remedy);
  }

  /** A failure whose remedy ends with a suggestion from {@link Alternatives}. */
  public Finding failed(String found, String suggestion) {
    return field.failed(subject, found, remedy + suggestion);
  }

  public Finding unknown(String found, String advice) {
    return field.unknown(subject, found, advice);
  }

  public Finding inconclusive(String found) {
    return field.inconclusive(subject, found);
  }
}
