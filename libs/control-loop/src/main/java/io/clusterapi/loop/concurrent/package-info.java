/** Lets one part of a service wait for another, without blocking a thread. */
package io.clusterapi.loop.concurrent;
