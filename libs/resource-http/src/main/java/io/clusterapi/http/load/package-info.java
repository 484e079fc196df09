/** Keeps concurrent requests within the heap, and large requests off the event loops. */
package io.clusterapi.http.load;
