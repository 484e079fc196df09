package io.clusterapi.http.deletion;

import io.clusterapi.planning.Reason;

/** Why a held identity or Secret changed. */
enum HoldReason implements Reason {
  UsersChanged,
  Released
}
