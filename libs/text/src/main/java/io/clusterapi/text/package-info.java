/** Keeps the control characters of users' values from acting in terminals and logs. */
package io.clusterapi.text;
