/** The history's tables: batches write them, and Panache reads them. */
package io.clusterapi.cluster.history.store;
