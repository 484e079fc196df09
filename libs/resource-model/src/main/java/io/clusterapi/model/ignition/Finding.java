package io.clusterapi.model.ignition;

/**
 * A problem in a Container Linux Config. It never quotes a value, which may be a secret.
 *
 * @param fatal false for a warning, which only {@code strict} refuses
 * @param message the line, the field, the problem and its remedy
 */
public record Finding(boolean fatal, String message) {}
