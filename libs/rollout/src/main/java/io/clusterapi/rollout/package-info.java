/** What the services tell each other about a Cluster's rollout, and the states derived from it. */
package io.clusterapi.rollout;
