package io.clusterapi.e2e.documents;

import io.clusterapi.model.waiting.Cause;
import io.clusterapi.model.waiting.ReasonCatalog;
import io.clusterapi.model.waiting.ReasonCatalog.Entry;

/** Writes docs/reference/reasons.md. */
final class ReasonsPage {
  private static final String INTRODUCTION =
      """
      # Reasons

      Generated from [the catalogue](../../libs/resource-model/src/main/resources/reasons). \
      It has the reasons of conditions, events and failed operations.

      - **Cause** is the answer to [what a cluster waits for](../guide/waiting.md) when this reason stops it. \
      A more exact cause comes first, such as a freeze before a closed window. \
      The cell is empty if the reason stops no cluster, or if other facts decide the answer.
      - **Fault** says that something has failed, and waiting alone may not mend it. \
      The page shows an unmet condition with such a reason in red. \
      A fault of a Machine's host, bootstrap data or Node sets `FaultFree=False`. \
      So does a host that stops being ready after its Node has joined.

      Other providers and newer services may give reasons that are not listed. \
      Such a reason is a fault if it ends in `%s` and its condition is False. \
      On a provider's object, its cause is then `CloudCallFails`.

      A provider's condition may also have a severity. `Error` shows in red. \
      Unless the reason has a more exact cause, `Error` gives `ProviderFault` and `Warning` gives `CloudCallFails`. \
      `Deleted` with `Info` marks a part that the provider has removed on purpose.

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
