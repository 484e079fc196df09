/** The descriptor of provider-azure, with its table of kinds and its admission rules. */
package io.clusterapi.model.infrastructure.azure.descriptor;
