/** What safeguards cover, and whether the clusters of a fleet are safe. Pure. */
package io.clusterapi.safety;
