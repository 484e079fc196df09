/** Shows, plans and steers the rollouts of a fleet. */
package io.clusterapi.clusterctl.rollout;
