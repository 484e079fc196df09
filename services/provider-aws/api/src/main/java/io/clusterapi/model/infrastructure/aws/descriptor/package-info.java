/** The descriptor of provider-aws, with its table of kinds and its admission rules. */
package io.clusterapi.model.infrastructure.aws.descriptor;
