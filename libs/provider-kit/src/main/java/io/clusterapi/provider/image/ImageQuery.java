package io.clusterapi.provider.image;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.Account;

/**
 * Asks for the images that a template may boot. Equal queries share one cloud call, so the account
 * is a part of the query.
 *
 * @param pinnable false if the template names one image
 * @param label names the search in messages; the ID of an image that is not pinnable
 * @param parameters JSON text for the {@link ImageSource}
 */
public record ImageQuery(Account account, boolean pinnable, String label, String parameters) {
  public static ImageQuery of(Account account, boolean pinnable, String label, Object parameters) {
    return new ImageQuery(
        account, pinnable, label, Mapper.json().valueToTree(parameters).toString());
  }

  public <T> T parameters(Class<T> type) {
    try {
      return Mapper.json().readValue(parameters, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the parameters of an image lookup are unreadable", e);
    }
  }

  /** The key of its {@link ImageListing} among a cluster's observations. */
  public String observationKey() {
    return account + "/" + label + "/" + parameters;
  }
}
