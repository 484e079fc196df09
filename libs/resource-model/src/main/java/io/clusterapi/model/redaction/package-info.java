/**
 * Decides which data may leave a service: {@link io.clusterapi.model.redaction.FieldRedaction} for
 * the fields of objects, and {@link io.clusterapi.model.redaction.TextRedaction} for free text.
 * Conditions, notes, topics, the history, logs and traces have no rules of their own.
 */
package io.clusterapi.model.redaction;
