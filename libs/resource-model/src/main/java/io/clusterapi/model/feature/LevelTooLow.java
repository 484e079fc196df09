package io.clusterapi.model.feature;

/** A write needs a higher feature level than the stored one. The message is meant for users. */
public final class LevelTooLow extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public LevelTooLow(Feature feature, int level) {
    super(
        ("%s needs feature level %d, and the management plane is at level %d."
                + " After you have upgraded all of the management plane's services, raise the level with:"
                + " clusterctl upgrade level %d")
            .formatted(feature, feature.level(), level, feature.level()),
        null,
        false,
        false);
  }
}
