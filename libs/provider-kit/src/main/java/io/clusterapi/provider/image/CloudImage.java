package io.clusterapi.provider.image;

import java.time.Instant;

/**
 * An image that an instance can boot.
 *
 * @param id as the cloud reports it for an instance
 * @param name the same in every region
 * @param created null if the cloud does not tell
 * @param offered false if a lookup would not choose it, such as a deprecated image
 */
public record CloudImage(String id, String name, Instant created, boolean offered) {}
