/** What the fields and annotations of rollouts mean in the API. Admission validates with these. */
package io.clusterapi.model.rollout;
