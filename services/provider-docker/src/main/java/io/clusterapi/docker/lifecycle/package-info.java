/** The life cycles of DevClusters and DevMachines and their status. Pure. */
package io.clusterapi.docker.lifecycle;
