/** Stand-ins that the agent puts in the place of libraries' calls and of Quarkus. */
package io.clusterapi.simulation.replacement;
