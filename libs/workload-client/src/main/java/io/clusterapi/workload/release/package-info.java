/** Reads and mends the records that Helm keeps in a workload cluster. */
package io.clusterapi.workload.release;
