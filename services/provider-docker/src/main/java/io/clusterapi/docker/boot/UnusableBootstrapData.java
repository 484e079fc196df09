package io.clusterapi.docker.boot;

/** The provider cannot carry out this bootstrap data. The message quotes nothing secret of it. */
public final class UnusableBootstrapData extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnusableBootstrapData(String problem) {
    super(
        ("The node image has no cloud-init, and the provider cannot run the bootstrap data"
                + " itself, because the data %s: correct this in the KubeadmControlPlane or"
                + " KubeadmConfigTemplate, or use an image with cloud-init (./capi node-image)."
                + " Then replace the Machine")
            .formatted(problem));
  }
}
