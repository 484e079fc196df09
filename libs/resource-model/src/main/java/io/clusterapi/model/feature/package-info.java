/** Feature levels: the kinds, fields and commands that wait until no older build runs. */
package io.clusterapi.model.feature;
