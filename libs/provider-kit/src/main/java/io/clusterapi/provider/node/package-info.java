/** Sets the providerID of Nodes, for clouds without a cloud controller that does. */
package io.clusterapi.provider.node;
