/** Makes a management cluster that manages itself, by way of a temporary plane on this machine. */
package io.clusterapi.local.bootstrap;
