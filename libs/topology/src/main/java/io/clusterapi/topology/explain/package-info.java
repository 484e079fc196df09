/** The changes of a plan, and the origins of its values. */
package io.clusterapi.topology.explain;
