/** The questions of a check about the IAM roles of nodes. */
package io.clusterapi.aws.planning.iam;
