/** Decides what upstream's contracts require of the objects of foreign providers. */
package io.clusterapi.bridge.planning;
