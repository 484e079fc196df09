package io.clusterapi.model.move;

import java.time.Instant;

/** An object whose dependants may still wait for the news of its deletion. */
public record DeletedObject(
    String namespace,
    String cluster,
    String kind,
    String name,
    String uid,
    long revision,
    Instant at) {}
