/** A service's part in a move of clusters between management planes (ADR 0032). */
package io.clusterapi.loop.move;
