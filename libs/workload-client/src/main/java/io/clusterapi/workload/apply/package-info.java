/** Creates and applies objects of any kind. */
package io.clusterapi.workload.apply;
