/** The kinds of {@code runtime.cluster.x-k8s.io}. */
package io.clusterapi.model.runtime;
