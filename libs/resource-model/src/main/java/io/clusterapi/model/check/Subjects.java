package io.clusterapi.model.check;

/** The subjects of findings. They are texts, so that a client can show those of a newer server. */
public final class Subjects {
  public static final String MANIFEST = "manifest";
  public static final String CREDENTIALS = "credentials";
  public static final String ENGINE = "engine";
  public static final String RIGHTS = "rights";
  public static final String QUOTA = "quota";
  public static final String NAME = "name";
  public static final String REGISTRATION = "registration";
  public static final String VERSION = "version";
  public static final String ZONE = "zone";
  public static final String NETWORK = "network";
  public static final String IMAGE = "image";
  public static final String INSTANCE_TYPE = "instance-type";
  public static final String KEY_PAIR = "key-pair";
  public static final String ROLE = "role";
  public static final String TEMPLATE = "template";
  public static final String DATASTORE = "datastore";
  public static final String PLACEMENT = "placement";
  public static final String MACHINES = "machines";

  /** A type of cloud resource that a search has covered. */
  public static final String SEARCH = "search";

  /** A cloud resource that a search has found. */
  public static final String RESOURCE = "resource";

  /** All that a check has left out. */
  public static final String CLOUD = "cloud";

  private Subjects() {}
}
