package io.clusterapi.loop.plan;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A control plane's order to update a Machine. It is an annotation of the Machine's KubeadmConfig,
 * and is stored with the new spec. machine-svc takes the order by copying it to the Machine.
 *
 * @param id tells the order from the one before
 * @param template of the infrastructure machine, as {@code Kind.group/name}
 */
public record InPlaceOrder(String id, String version, String template) {
  public static final String ANNOTATION = "capi.clusterapi.io/in-place-order";

  private static final Pattern FORM =
      Pattern.compile("([\\w-]+),(v\\d+\\.\\d+\\.\\d+[\\w.+-]*),(\\w+\\.[\\w.-]+/[\\w.-]+)");

  /** Users can write annotations too. A value of another form is no order. */
  public static Optional<InPlaceOrder> find(Map<String, String> annotations) {
    return Optional.ofNullable(annotations.get(ANNOTATION))
        .map(FORM::matcher)
        .filter(Matcher::matches)
        .map(parts -> new InPlaceOrder(parts.group(1), parts.group(2), parts.group(3)));
  }

  /** The order in a configuration's annotations, unless its Machine has taken it. */
  public static Optional<InPlaceOrder> findOpen(
      Map<String, String> ofConfig, Map<String, String> ofMachine) {
    return find(ofConfig).filter(order -> !order.text().equals(ofMachine.get(ANNOTATION)));
  }

  public String text() {
    return String.join(",", id, version, template);
  }
}
