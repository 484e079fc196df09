/** Writes the encrypted file of a move or a backup, for clusterctl and for scheduled backups. */
package io.clusterapi.archive;
