/** The descriptor of provider-maas, with its table of kinds and its admission rules. */
package io.clusterapi.model.infrastructure.maas.descriptor;
