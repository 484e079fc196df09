/** Turns the journal into the records of the history's topic, without secrets. Pure. */
package io.clusterapi.loop.history;
