/** Copies the public topics into the wire format of schema registries. */
package io.clusterapi.mirror;
