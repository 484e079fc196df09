/** Judges which instance types AWS offers. */
package io.clusterapi.aws.planning.offering;
