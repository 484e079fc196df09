/** Tells the records of this management plane from those of other stores and of lost commits. */
package io.clusterapi.loop.origin;
