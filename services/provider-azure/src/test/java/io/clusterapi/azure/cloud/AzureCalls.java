package io.clusterapi.azure.cloud;

import static io.clusterapi.embedded.test.Patience.PATIENCE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.Account;

/** Calls of another client, for tests outside this package. */
public final class AzureCalls {

  private AzureCalls() {}

  public static ObjectNode get(ArmCalls calls, Account account, ArmType type, String id) {
    return calls.get(account, type, id).await().atMost(PATIENCE);
  }

  public static void put(ArmCalls calls, Account account, ArmType type, String id, String body) {
    try {
      ObjectNode document = (ObjectNode) Mapper.json().readTree(body);
      calls.replace(account, type, id, document, "").await().atMost(PATIENCE);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  public static int countInstances(ArmCalls calls, Account account, String scaleSet) {
    return calls.instances(account, scaleSet).await().atMost(PATIENCE).size();
  }

  public static String sshKey() {
    return SshKeys.random();
  }

  public static void delete(ArmCalls calls, Account account, ArmType type, String id) {
    calls.delete(account, type, id).await().atMost(PATIENCE);
  }
}
