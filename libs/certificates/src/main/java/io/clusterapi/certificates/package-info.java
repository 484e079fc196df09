/**
 * Reads and writes PEM, sets up TLS and signs certificates. Signing needs {@code bcpkix-jdk18on},
 * and {@code NativeCryptography} needs Corretto's provider. The rest needs only the JDK.
 */
package io.clusterapi.certificates;
