/** What a cluster's deletion removes besides its own parts. */
package io.clusterapi.aws.planning.cleanup;
