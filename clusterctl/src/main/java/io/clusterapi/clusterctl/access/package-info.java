/** Short-lived credentials for workload clusters, and the end dates of certificates. */
package io.clusterapi.clusterctl.access;
