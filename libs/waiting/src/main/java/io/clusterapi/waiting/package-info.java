/** The one answer to "what does this cluster wait for?". The gateway and clusterctl both use it. */
package io.clusterapi.waiting;
