package io.clusterapi.azure.planning;

import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec.SecurityProfile;
import java.util.EnumMap;
import java.util.Map;

/** Capabilities that some virtual machine sizes lack. */
public enum Capability {
  ACCELERATED_NETWORKING("AcceleratedNetworkingEnabled", "accelerated networking"),
  EPHEMERAL_DISK("EphemeralOSDiskSupported", "ephemeral OS disks"),
  ENCRYPTION_AT_HOST("EncryptionAtHostSupported", "encryption at the host"),
  ULTRA_DISKS("UltraSSDAvailable", "ultra disks"),
  /** Azure lists the sizes that lack it. */
  TRUSTED_LAUNCH("TrustedLaunchDisabled", "trusted launch");

  private static final String ULTRA = "UltraSSD_LRS";

  private final String azure;
  private final String words;

  Capability(String azure, String words) {
    this.azure = azure;
    this.words = words;
  }

  /** Azure's name in its list of sizes. */
  public String azure() {
    return azure;
  }

  /** The name in messages. */
  public String words() {
    return words;
  }

  /** The capabilities that a machine needs, each with the field that requires it. */
  static Map<Capability, String> neededBy(AzureMachineSpec spec) {
    Map<Capability, String> needs = new EnumMap<>(Capability.class);
    if (spec.osDisk != null && spec.osDisk.diffDiskSettings != null) {
      needs.put(EPHEMERAL_DISK, "spec.osDisk.diffDiskSettings");
    }
    if (hasUltraDisk(spec)) {
      needs.put(ULTRA_DISKS, "spec.dataDisks[].managedDisk.storageAccountType");
    } else if (wantsUltraDisks(spec)) {
      needs.put(ULTRA_DISKS, "spec.additionalCapabilities.ultraSSDEnabled");
    }
    SecurityProfile security = spec.securityProfile;
    if (security != null && Boolean.TRUE.equals(security.encryptionAtHost)) {
      needs.put(ENCRYPTION_AT_HOST, "spec.securityProfile.encryptionAtHost");
    }
    if (security != null && "TrustedLaunch".equals(security.securityType)) {
      needs.put(TRUSTED_LAUNCH, "spec.securityProfile.securityType");
    }
    return needs;
  }

  /** Whether ultra disks can be attached: the declared value, else whether the machine has one. */
  static boolean wantsUltraDisks(AzureMachineSpec spec) {
    return spec.additionalCapabilities != null
            && spec.additionalCapabilities.ultraSSDEnabled != null
        ? spec.additionalCapabilities.ultraSSDEnabled
        : hasUltraDisk(spec);
  }

  private static boolean hasUltraDisk(AzureMachineSpec spec) {
    return spec.dataDisks != null
        && spec.dataDisks.stream()
            .anyMatch(disk ->
                disk.managedDisk != null && ULTRA.equals(disk.managedDisk.storageAccountType));
  }
}
