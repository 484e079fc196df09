/**
 * Calls to workload clusters, with shared threads and one light connection per cluster. Methods
 * block unless they return a stage. Every failure is a {@link
 * io.clusterapi.workload.api.WorkloadException}, which says whether the cluster was unreachable,
 * refused the credentials, or refused the request.
 */
package io.clusterapi.workload;
