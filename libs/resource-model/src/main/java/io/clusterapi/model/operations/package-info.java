/** The kinds of {@code operations.clusterapi.io}, which upstream does not have. */
package io.clusterapi.model.operations;
