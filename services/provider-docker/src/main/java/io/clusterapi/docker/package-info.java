/** The provider whose machines are containers of Docker or Podman. */
package io.clusterapi.docker;
