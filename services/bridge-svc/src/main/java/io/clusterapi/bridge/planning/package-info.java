/** Plans the writes that upstream's contracts require on the objects of foreign providers. */
package io.clusterapi.bridge.planning;
