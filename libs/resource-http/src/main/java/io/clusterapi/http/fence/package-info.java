/** How each service learns from cluster-svc that another management plane has a cluster. */
package io.clusterapi.http.fence;
