package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.loop.operation.Receipt;
import java.util.Map;

/** A fault of vCenter before its classification. */
final class VimFault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final transient Receipt receipt;

  /**
   * @param name of the fault in the API, such as InvalidLogin; empty when the answer had none
   * @param status HTTP status; 0 for the error of a task
   */
  VimFault(String name, int status, String message) {
    this(name, new Receipt(status, Map.of()), message);
  }

  private VimFault(String name, Receipt receipt, String message) {
    super(message, null, false, false);
    this.name = name;
    this.receipt = receipt;
  }

  /** The same fault with an ID by which vCenter's log or its list of tasks finds it. */
  VimFault withId(String kind, String id) {
    return new VimFault(name, receipt.with(kind, id), getMessage());
  }

  Receipt receipt() {
    return receipt;
  }

  String name() {
    return name;
  }

  int status() {
    return receipt.status();
  }
}
