/** Translates Container Linux Config to Ignition 2.3, and Ignition 2.3 to Ignition 3. Pure. */
package io.clusterapi.model.ignition;
