/** Qualifies a provider by taking a temporary cluster through its whole lifecycle. */
package io.clusterapi.clusterctl.qualify;
