package io.clusterapi.model.rollout;

/**
 * The declared changes of a Cluster that replace Machines, or update them in place. It lasts until
 * all those Machines are up to date.
 *
 * @param id stays while the change rolls out. An edit that replaces more Machines gives another.
 * @param machines how many Machines it affects; the count stays once they may be replaced
 * @param version the Kubernetes version that it leads to; empty if it changes no version
 * @param returning whether it only takes back an unfinished change, which needs no permit
 */
public record PendingChange(String id, int machines, String version, boolean returning) {}
