/**
 * Reads users' text files, and keeps the control characters of their values from acting in
 * terminals and logs.
 */
package io.clusterapi.text;
