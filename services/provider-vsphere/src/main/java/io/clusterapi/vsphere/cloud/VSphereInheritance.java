package io.clusterapi.vsphere.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.UpstreamObject;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.cloud.machine.CloneSpec;
import io.clusterapi.vsphere.cloud.machine.VirtualMachine;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;

/**
 * Finds the virtual machines that upstream has cloned, by the BIOS UUID in their providerID. Their
 * instanceUuid is the UID of a VSphereVM that may be long gone; it becomes the part's identifier.
 */
public final class VSphereInheritance implements Inheritance {
  private final VSphereCalls calls;

  public VSphereInheritance(VSphereCalls calls) {
    this.calls = calls;
  }

  @Override
  public List<Named> findNamed(UpstreamObject upstreamObject) {
    if (upstreamObject.providerId().isEmpty()) {
      return List.of();
    }
    String uuid =
        upstreamObject.providerId().substring(upstreamObject.providerId().lastIndexOf('/') + 1);
    Xml question = new Xml().text("uuid", uuid).text("vmSearch", true).text("instanceUuid", false);
    VirtualMachine found =
        await(
                calls
                    .call(
                        upstreamObject.account(),
                        VSphereCalls.READ,
                        "FindByUuid",
                        ManagedObject.SEARCH,
                        question,
                        uuid)
                    .flatMap(answer ->
                        read(
                            upstreamObject.account(),
                            answer.child("returnval").map(XmlNode::reference))))
            .orElseThrow(() ->
                Inheritance.refusal(
                    ("spec.providerID is %s, but vCenter shows no virtual machine with this"
                            + " BIOS UUID. Check the credentials in the target management"
                            + " plane, or delete the Machine")
                        .formatted(upstreamObject.providerId())));
    return List.of(
        Named.of(
            PartKinds.KEY_MACHINE,
            PartKinds.MACHINE,
            PartOutcome.ready(found.instanceUuid(), found.attributes(""))));
  }

  @Override
  public boolean mayBeMade(String kind) {
    return kind.equals(PartKinds.DATA_REMOVAL);
  }

  /** Writes the advanced options that name the owner. The driver reports a missing machine. */
  @Override
  public Uni<Void> claim(PartTry attempt, String id) {
    if (attempt.request().verb() == PartRequest.Verb.DELETE) {
      return Uni.createFrom().voidItem();
    }
    Xml spec = new Xml().open("spec");
    CloneSpec.option(spec, attempt.parameters(Params.Machine.class).marks());
    spec.close("spec");
    return calls
        .byInstanceUuid(attempt.account(), id)
        .flatMap(found ->
            found.isEmpty()
                ? Uni.createFrom().voidItem()
                : calls.task(
                    attempt.account(),
                    VSphereCalls.WRITE,
                    "ReconfigVM_Task",
                    found.get(),
                    spec,
                    found.get().id()));
  }

  private Uni<Optional<VirtualMachine>> read(Account account, Optional<ManagedObject> object) {
    return calls
        .properties(account, object.stream().toList(), VirtualMachine.OBSERVED)
        .map(all -> all.stream().findFirst().map(VirtualMachine::new));
  }
}
