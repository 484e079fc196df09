/** A client of the Docker Engine API, which Podman serves too. */
package io.clusterapi.docker.engine;
