/** Fills a stopped stack with copies of one cluster, which is much faster than making clusters. */
package io.clusterapi.benchmarks.copies;
