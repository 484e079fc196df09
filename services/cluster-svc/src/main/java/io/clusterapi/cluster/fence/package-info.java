/** The marker by which a restored or moved cluster names its management plane (ADR 0098). */
package io.clusterapi.cluster.fence;
