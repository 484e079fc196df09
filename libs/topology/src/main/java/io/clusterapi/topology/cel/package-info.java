/** Compiles and evaluates users' CEL expressions within a budget. All uses of CEL go through it. */
package io.clusterapi.topology.cel;
