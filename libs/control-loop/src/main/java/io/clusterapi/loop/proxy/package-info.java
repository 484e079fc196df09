/** Chooses the proxy for calls to a cloud. */
package io.clusterapi.loop.proxy;
