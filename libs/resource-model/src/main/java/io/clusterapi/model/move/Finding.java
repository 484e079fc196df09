package io.clusterapi.model.move;

/**
 * A line of the survey of an object that comes from upstream.
 *
 * @param object the object's key, as {@link MoveEntry#key()}
 * @param refuses whether the finding forbids the move
 */
public record Finding(String object, boolean refuses, String text) {}
