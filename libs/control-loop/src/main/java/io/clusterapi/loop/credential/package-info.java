/** Tries refused credentials seldom, and lets a changed Secret count at once. */
package io.clusterapi.loop.credential;
