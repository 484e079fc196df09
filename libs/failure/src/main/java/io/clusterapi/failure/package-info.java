/** How every program of the project tells people of a failure. It needs only the JDK. */
package io.clusterapi.failure;
