package io.clusterapi.provider.part;

/**
 * The removed object that made the resources which another has adopted (ADR 0056). The resources
 * keep its marks and names, since not every cloud can change them.
 */
public record PreviousOwner(String uid, String name) {}
