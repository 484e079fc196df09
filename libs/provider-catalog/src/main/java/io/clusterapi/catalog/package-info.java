/** Joins the providers' descriptors with the catalogue of topics, which knows no kinds. */
package io.clusterapi.catalog;
