/** The host's users and their rights. */
package io.clusterapi.gateway.host.access;
