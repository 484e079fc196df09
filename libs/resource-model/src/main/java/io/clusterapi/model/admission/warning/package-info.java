/** The warnings for an edit that is accepted, but does not take effect at once. */
package io.clusterapi.model.admission.warning;
