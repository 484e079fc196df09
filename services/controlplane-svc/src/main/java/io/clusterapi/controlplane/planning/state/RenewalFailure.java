package io.clusterapi.controlplane.planning.state;

/**
 * A certificate renewal whose new Machine could not start. It is stored, because it must outlast
 * the deletion of that Machine.
 *
 * @param since epoch milliseconds of the first failure
 * @param newestMember epoch milliseconds when the newest Machine with a Node had been requested
 * @param lasting whether a failure was seen again after the grace period
 */
public record RenewalFailure(long since, long newestMember, boolean lasting) {}
