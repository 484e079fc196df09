/** Finds and reads the components of foreign providers, as upstream's clusterctl does. */
package io.clusterapi.clusterctl.foreign;
