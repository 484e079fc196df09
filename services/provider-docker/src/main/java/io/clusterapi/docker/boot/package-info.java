/** The files that make a container run its bootstrap data, and the result of that run. */
package io.clusterapi.docker.boot;
