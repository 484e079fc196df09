/**
 * The connection to a workload cluster's API servers: credentials, addresses, HTTP and failures.
 */
package io.clusterapi.workload.api;
