package io.clusterapi.clusterctl.template;

import java.util.List;

/**
 * Variables without value and default. The message names all of them, so that the user can set them
 * at once.
 */
public final class MissingVariables extends TemplateError {
  private static final long serialVersionUID = 1L;

  private final transient List<String> names;

  MissingVariables(List<String> names) {
    super(
        (names.size() == 1 ? "the variable " : "the variables ")
            + String.join(", ", names)
            + (names.size() == 1 ? " has" : " have")
            + " no value and no default: set "
            + (names.size() == 1 ? "it" : "them")
            + " in the environment, for example export "
            + names.getFirst()
            + "=..., or in an --env file");
    this.names = List.copyOf(names);
  }

  /** Sorted by name. */
  public List<String> names() {
    return names;
  }
}
