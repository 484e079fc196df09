/** The descriptor of provider-vsphere, with its table of kinds and its admission rules. */
package io.clusterapi.model.infrastructure.vsphere.descriptor;
