/** Plans Helm charts: their versions, and their releases in each cluster. */
package io.clusterapi.cluster.planning.addon;
