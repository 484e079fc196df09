/** What the other programs know of the provider of containers: its kinds and their rules. */
package io.clusterapi.model.infrastructure.docker.descriptor;
