package io.clusterapi.provider.part;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Names the changed components; a call of the constructor would be unreadable. */
final class PartStateBuilder {
  private final PartState old;
  private PartPhase phase;
  private String id;
  private Map<String, String> attributes;
  private String parameters;
  private Map<String, String> inputs;
  private String operation;
  private int serial;
  private int incarnation;
  private boolean uncertain;
  private long asOf;
  private long createdAt;
  private long retryAt;
  private int failures;
  private String reason;
  private String message;
  private String code;
  private List<String> removedTags;

  PartStateBuilder(PartState old) {
    this.old = old;
    phase = old.phase();
    id = old.id();
    attributes = old.attributes();
    parameters = old.parameters();
    inputs = old.inputs();
    operation = old.operation();
    serial = old.serial();
    incarnation = old.incarnation();
    uncertain = old.uncertain();
    asOf = old.asOf();
    createdAt = old.createdAt();
    retryAt = old.retryAt();
    failures = old.failures();
    reason = old.reason();
    message = old.message();
    code = old.code();
    removedTags = old.removedTags();
  }

  PartStateBuilder phase(PartPhase value) {
    phase = value;
    return this;
  }

  PartStateBuilder id(String value) {
    id = value;
    return this;
  }

  PartStateBuilder attributes(Map<String, String> more) {
    attributes = new TreeMap<>(attributes);
    attributes.putAll(more);
    return this;
  }

  PartStateBuilder without(String attribute) {
    attributes = new TreeMap<>(attributes);
    attributes.remove(attribute);
    return this;
  }

  PartStateBuilder replaceAttributes(Map<String, String> value) {
    attributes = value;
    return this;
  }

  PartStateBuilder applying(String newParameters, Map<String, String> newInputs) {
    if (old.exists() || old.uncertain()) {
      removedTags = RemovedTags.after(removedTags, parameters, newParameters);
    }
    parameters = newParameters;
    inputs = newInputs;
    return this;
  }

  PartStateBuilder noRemovedTags() {
    removedTags = List.of();
    return this;
  }

  PartStateBuilder operation(String value) {
    operation = value;
    return this;
  }

  PartStateBuilder serial(int value) {
    serial = value;
    return this;
  }

  PartStateBuilder incarnation(int value) {
    incarnation = value;
    return this;
  }

  PartStateBuilder uncertain(boolean value) {
    uncertain = value;
    return this;
  }

  PartStateBuilder created(long at, long now) {
    createdAt = at;
    asOf = now;
    return this;
  }

  PartStateBuilder failures(int count, long again) {
    failures = count;
    retryAt = again;
    return this;
  }

  PartStateBuilder problem(String why, String text) {
    code = Objects.equals(text, message) ? code : null;
    reason = why;
    message = text;
    return this;
  }

  PartStateBuilder code(String given) {
    code = given;
    return this;
  }

  PartState state() {
    return new PartState(
        old.key(),
        old.kind(),
        phase,
        old.adopted(),
        id,
        attributes,
        parameters,
        inputs,
        operation,
        serial,
        incarnation,
        uncertain,
        asOf,
        createdAt,
        retryAt,
        failures,
        reason,
        message,
        code,
        removedTags);
  }
}
