/** What a plan changes, and where its values come from. */
package io.clusterapi.topology.explain;
