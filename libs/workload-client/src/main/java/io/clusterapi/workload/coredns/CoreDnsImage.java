package io.clusterapi.workload.coredns;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An image of CoreDNS, as {@code repository:tag}.
 *
 * @param repository registry and path, with the image's name
 * @param tag empty if the image has no tag or is pinned by its digest
 */
public record CoreDnsImage(String repository, String tag) {
  private static final String OFFICIAL = "registry.k8s.io";

  /** kubeadm's tags have no suffix, and since 1.8 they begin with "v". */
  private static final Pattern KUBEADM_TAG = Pattern.compile("(v\\d+\\.\\d+|1\\.[0-7])\\.\\d+");

  /** Older versions lack options that kubeadm writes into the Corefile. */
  private static final CoreDnsVersion OLDEST_DOWNGRADE = new CoreDnsVersion(1, 10, 0);

  /** The image's names before v1.8.0 and in the old registry, which gets no new images. */
  private static final Set<String> FORMER =
      Set.of("k8s.gcr.io/coredns", "k8s.gcr.io/coredns/coredns", "registry.k8s.io/coredns");

  /**
   * The image settings of a ClusterConfiguration; unset fields are empty.
   *
   * @param kubernetesVersion decides the tag unless dnsTag is set
   * @param imageRepository repository of all images
   * @param dnsRepository repository of the CoreDNS image
   * @param dnsTag tag of the CoreDNS image
   * @param resetsTag whether the spec had a tag before, so that kubeadm's choice replaces any other
   */
  public record Wanted(
      String kubernetesVersion,
      String imageRepository,
      String dnsRepository,
      String dnsTag,
      boolean resetsTag) {
    public Wanted(
        String kubernetesVersion, String imageRepository, String dnsRepository, String dnsTag) {
      this(kubernetesVersion, imageRepository, dnsRepository, dnsTag, false);
    }
  }

  public static CoreDnsImage of(String text) {
    int name = text.lastIndexOf('/') + 1;
    int tag = text.indexOf(':', name);
    return text.contains("@") || tag < 0
        ? new CoreDnsImage(text, "")
        : new CoreDnsImage(text.substring(0, tag), text.substring(tag + 1));
  }

  /** The version in the tag; empty if the tag has none. */
  public Optional<CoreDnsVersion> version() {
    return CoreDnsVersion.ofTag(tag);
  }

  /**
   * The image that kubeadm would install, unless the running image is newer or has a tag of another
   * form. An explicit tag overrides kubeadm's choice.
   *
   * @throws CorefileException when the wanted tag is too old for the running configuration
   */
  public CoreDnsImage upgraded(Wanted wanted) {
    if (version().isEmpty()) {
      if (wanted.dnsTag().isEmpty() || tag.equals(wanted.dnsTag())) {
        return this;
      }
      throw new CorefileException(
          "Deployment kube-system/coredns runs image "
              + this
              + ", whose version is unknown; use an image whose tag is a version, or remove"
              + " clusterConfiguration.dns.imageTag");
    }
    String next = wanted.dnsTag();
    if (next.isEmpty()) {
      next = CoreDnsVersion.tagOf(wanted.kubernetesVersion());
      CoreDnsVersion usual = CoreDnsVersion.ofTag(next).orElseThrow();
      boolean outdated = KUBEADM_TAG.matcher(tag).matches() && version().get().isBefore(usual);
      if (!outdated && !(wanted.resetsTag() && canChangeTo(usual))) {
        next = tag;
      }
    }
    Optional<CoreDnsVersion> target = CoreDnsVersion.ofTag(next);
    if (target.isEmpty() || !canChangeTo(target.get())) {
      throw new CorefileException(
          "clusterConfiguration.dns.imageTag is "
              + next
              + ", but CoreDNS runs "
              + tag
              + ": the older version may be unable to read the Corefile; set imageTag to at least "
              + OLDEST_DOWNGRADE
              + ", or to the running tag");
    }
    return new CoreDnsImage(repository(wanted, target.get()), next);
  }

  private boolean canChangeTo(CoreDnsVersion target) {
    CoreDnsVersion running = version().orElseThrow();
    return !target.isBefore(OLDEST_DOWNGRADE)
        || !target.isBefore(new CoreDnsVersion(running.major(), running.minor(), 0));
  }

  private String repository(Wanted wanted, CoreDnsVersion version) {
    String officialName =
        version.isBefore(new CoreDnsVersion(1, 8, 0)) ? "/coredns" : "/coredns/coredns";
    String given =
        wanted.dnsRepository().isEmpty() ? wanted.imageRepository() : wanted.dnsRepository();
    if (given.isEmpty()) {
      return FORMER.contains(repository) ? OFFICIAL + officialName : repository;
    }
    String path = given.endsWith("/") ? given.substring(0, given.length() - 1) : given;
    return path.equals(OFFICIAL) || path.equals("k8s.gcr.io")
        ? path + officialName
        : path + "/" + repository.substring(repository.lastIndexOf('/') + 1);
  }

  @Override
  public String toString() {
    return tag.isEmpty() ? repository : repository + ":" + tag;
  }
}
