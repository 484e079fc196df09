/** Routes that let other hosts reach internal ports through the gateway: metrics and restores. */
package io.clusterapi.gateway.external;
