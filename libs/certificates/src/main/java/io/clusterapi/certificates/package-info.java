/**
 * Reads and writes PEM, sets up TLS and signs certificates. Signing needs {@code bcpkix-jdk18on};
 * the rest needs only the JDK.
 */
package io.clusterapi.certificates;
