/** Reads whether a virtual machine runs. */
package io.clusterapi.azure.cloud.power;
