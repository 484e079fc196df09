/** Moves clusters between management planes and archives (ADR 0032). */
package io.clusterapi.clusterctl.move;
