package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.provider.driver.Absences;
import io.clusterapi.provider.driver.PartTry;

/** Drives the record of a private API server. Its metadata holds the UID of its owner. */
final class DnsRecordDriver extends DocumentDriver {
  private static final String ADDRESSES = "/properties/aRecords";

  DnsRecordDriver(ArmCalls calls, Absences absences) {
    super(calls, ArmType.DNS_RECORD, absences);
  }

  private static String owner(ObjectNode found) {
    return found.at("/properties/metadata").path(AzureTags.RECORD_OWNER_UID).asText();
  }

  @Override
  protected boolean ours(PartTry attempt, ObjectNode found) {
    return owner(found).equals(attempt.owner().mark());
  }

  /** A record that people or upstream made serves if it has the right address. */
  @Override
  protected boolean mayUse(PartTry attempt, ObjectNode found) {
    return owner(found).isEmpty()
        && Documents.covers(found.at(ADDRESSES), kept(attempt).at(ADDRESSES));
  }
}
