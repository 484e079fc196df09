/** The kinds of upstream's development provider, for machines that are containers. */
package io.clusterapi.model.infrastructure.docker;
