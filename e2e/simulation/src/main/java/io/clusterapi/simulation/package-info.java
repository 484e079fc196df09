/** The whole system in one JVM, with virtual time and a seeded order (ADR 0065). */
package io.clusterapi.simulation;
