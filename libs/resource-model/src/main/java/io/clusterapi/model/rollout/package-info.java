/** The rules and annotations by which policies and windows hold the rollouts of Clusters. */
package io.clusterapi.model.rollout;
