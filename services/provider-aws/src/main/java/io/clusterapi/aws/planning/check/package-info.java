/** Judges whether an account has the permissions and quotas that a cluster needs. */
package io.clusterapi.aws.planning.check;
