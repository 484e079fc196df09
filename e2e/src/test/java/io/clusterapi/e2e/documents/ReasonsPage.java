package io.clusterapi.e2e.documents;

import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.ReasonCatalog;
import io.clusterapi.waiting.ReasonCatalog.Entry;

/** Writes docs/reference/reasons.md. */
final class ReasonsPage {
  private static final String INTRODUCTION =
      """
      # Reasons

      This page lists the reasons that appear in conditions, events and failed operations. \
      It is generated from [the catalog](../../libs/waiting/src/main/resources/reasons).

      - **Cause** is reported as [what a cluster is waiting for](../guide/waiting.md) when this reason blocks the cluster. \
      A more specific cause takes precedence, such as a freeze over a closed maintenance window. \
      The cell is empty if the reason never blocks a cluster, or if the cause depends on other facts.
      - **Fault** means that something has failed, and may not recover on its own. \
      The web UI shows an unmet condition with such a reason in red. \
      A fault in a Machine's instance, bootstrap data or Node sets `FaultFree=False`. \
      So does an instance that stops being ready after its Node has joined.

      Foreign providers and newer services may report reasons that are not listed. \
      Such a reason is a fault if it ends in `%s` and its condition is False. \
      On a provider's object, its cause is then `CloudCallFails`.

      A provider's condition may also have a severity. `Error` is shown in red. \
      Unless the reason has a more specific cause, `Error` maps to `ProviderFault`, and `Warning` to `CloudCallFails`. \
      `Deleted` with the severity `Info` marks a cloud resource that the provider has removed intentionally.

      A True condition may repeat its type as its reason.
      """;

  private ReasonsPage() {}

  static String render() {
    StringBuilder page = new StringBuilder(INTRODUCTION.formatted(ReasonCatalog.FAULT_SUFFIX));
    String section = "";
    for (Entry entry : ReasonCatalog.entries()) {
      if (!entry.section().equals(section)) {
        section = entry.section();
        page.append("\n## ").append(section).append('\n');
        page.append(Manual.tableHead("reason", "cause", "fault", "meaning"));
      }
      page.append(
          Manual.row(
              entry.reason(),
              entry.cause() == Cause.None ? "" : "`" + entry.cause() + "`",
              entry.fault() ? "yes" : "",
              Manual.escaped(entry.meaning())));
    }
    return page.toString();
  }
}
