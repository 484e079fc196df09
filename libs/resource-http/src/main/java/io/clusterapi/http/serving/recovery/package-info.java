/** The calls by which the gateway coordinates the recovery of the database. */
package io.clusterapi.http.serving.recovery;
