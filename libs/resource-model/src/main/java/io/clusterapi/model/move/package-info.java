/** What clusterctl and the services tell each other while clusters move (ADR 0032). */
package io.clusterapi.model.move;
