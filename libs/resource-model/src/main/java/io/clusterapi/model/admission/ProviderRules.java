package io.clusterapi.model.admission;

import java.util.Map;

/** Implemented by the descriptor of a provider whose kinds have rules beyond their schemas. */
public interface ProviderRules {
  /** The rules by the name of their kind. */
  Map<String, Rules> rules();

  /** The provider's exceptions from the rule that an empty value means "not set". */
  default EmptyValues emptyValues() {
    return EmptyValues.WITHOUT_EXCEPTIONS;
  }
}
