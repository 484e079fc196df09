/** Describes the installation in the objects that clients look for: definitions and providers. */
package io.clusterapi.gateway.installation;
