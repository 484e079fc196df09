/** Watches the objects of WorkloadChecks over the link to a workload cluster (ADR 0102). */
package io.clusterapi.cluster.check;
