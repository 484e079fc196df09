package io.clusterapi.model.operations;

import java.util.Locale;

/** The checks of a pre-flight. */
public enum UpgradeRisk {
  APIS,
  BUDGETS,
  SKEW,
  ETCD,
  SNAPSHOT,
  IMAGE,
  QUOTA;

  /** Its name in findings and waivers. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public UpgradeFinding passed(String message) {
    return finding(UpgradeFinding.PASSED, null, message, null);
  }

  /** The check does not apply to this cluster or this change. */
  public UpgradeFinding skipped(String message) {
    return finding(UpgradeFinding.SKIPPED, null, message, null);
  }

  public UpgradeFinding warning(String object, String message, String remedy) {
    return finding(UpgradeFinding.WARNING, object, message, remedy);
  }

  /** The check applies, but got no answer. */
  public UpgradeFinding unknown(String object, String message, String remedy) {
    return finding(UpgradeFinding.UNKNOWN, object, message, remedy);
  }

  public UpgradeFinding failed(String object, String message, String remedy) {
    return finding(UpgradeFinding.FAILED, object, message, remedy);
  }

  private UpgradeFinding finding(String result, String object, String message, String remedy) {
    UpgradeFinding finding = new UpgradeFinding();
    finding.check = word();
    finding.result = result;
    finding.object = tidy(object);
    finding.message = tidy(message);
    finding.remedy = tidy(remedy);
    return finding;
  }

  /** A workload cluster chooses parts of these texts, and terminals show them. */
  private static String tidy(String text) {
    if (text == null) {
      return null;
    }
    int limit = UpgradeFinding.MAX_TEXT;
    return (text.length() <= limit ? text : text.substring(0, limit - 3) + "...")
        .replaceAll("\\p{C}+", " ");
  }
}
