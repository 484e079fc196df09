package io.clusterapi.http.deletion;

import io.clusterapi.planning.Reason;

/** Why a held identity, Secret or template changed. */
enum HoldReason implements Reason {
  UsersChanged,
  Released
}
