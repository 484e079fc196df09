// The Kubernetes versions that a new cluster of a class is offered.

/** @param {string} version */
const minorOf = (version) => version.split(".").slice(0, 2).join(".");

/**
 * A class's own list is binding. Without one, any version may be typed, and the known releases are suggestions.
 * @param {string[] | undefined} listed `spec.kubernetesVersions` of the class, the oldest first
 * @param {{recommended: string, releases: string[]}} known the version of the built-in templates, and the newest patch releases
 * @returns {{recommended: string, versions: string[], binding: boolean}} the newest version first
 */
export function versionChoices(listed, known) {
  if (!listed?.length) {
    return { recommended: known.recommended, versions: known.releases.toReversed(), binding: false };
  }
  const versions = listed.toReversed();
  const recommended = versions.find((version) => minorOf(version) === minorOf(known.recommended)) ?? versions[0];
  return { recommended, versions, binding: true };
}
