/** The browser in which tests and benchmarks open the page. */
package io.clusterapi.benchmarks.browser;
