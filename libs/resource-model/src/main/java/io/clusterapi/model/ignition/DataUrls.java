package io.clusterapi.model.ignition;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Writes the URLs in which Ignition takes the content of a file. */
public final class DataUrls {
  private DataUrls() {}

  public static String of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  public static String of(byte[] content) {
    return "data:;base64," + Base64.getEncoder().encodeToString(content);
  }
}
