/** The requests of other services for objects of the host. */
package io.clusterapi.bridge.http;
