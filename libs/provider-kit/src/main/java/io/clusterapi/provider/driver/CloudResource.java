package io.clusterapi.provider.driver;

/**
 * A resource in the preview of a deletion.
 *
 * @param detail what a user needs to recognize it, or why it stays; may be empty
 */
public record CloudResource(String type, String id, String detail) {}
