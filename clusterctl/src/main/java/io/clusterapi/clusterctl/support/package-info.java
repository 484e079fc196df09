/** Gathers a support bundle with its caller's rights. */
package io.clusterapi.clusterctl.support;
