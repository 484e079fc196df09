/** Access from other hosts: the external URL, its certificate, and the users of the topics. */
package io.clusterapi.local.access;
