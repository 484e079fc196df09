/** A driver for each kind of part on a container engine. */
package io.clusterapi.docker.cloud;
