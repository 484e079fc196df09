/**
 * Finds the Secrets and ConfigMaps that objects name, and checks that their writers may read them.
 */
package io.clusterapi.gateway.reference;
