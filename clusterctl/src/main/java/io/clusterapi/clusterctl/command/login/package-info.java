/** The commands that start, list and end sessions. */
package io.clusterapi.clusterctl.command.login;
