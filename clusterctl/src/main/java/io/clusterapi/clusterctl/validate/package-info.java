/** Tests a workload cluster by running Pods in it. */
package io.clusterapi.clusterctl.validate;
