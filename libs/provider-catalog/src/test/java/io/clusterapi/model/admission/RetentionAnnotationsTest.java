package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.valid;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An annotation by which upstream's users keep a cloud resource never passes in silence. */
class RetentionAnnotationsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
AWSCluster | aws.cluster.x-k8s.io/external-resource-gc | false |
AWSCluster | aws.cluster.x-k8s.io/external-resource-tasks-gc | load-balancer,target-group |
AWSManagedControlPlane | aws.cluster.x-k8s.io/external-resource-gc | false |
AWSManagedControlPlane | aws.cluster.x-k8s.io/external-resource-gc | off | is neither true nor false
AWSCluster | aws.cluster.x-k8s.io/external-resource-tasks-gc | loadbalancer | lists an unknown cleanup task
AWSCluster | aws.cluster.x-k8s.io/external-resources-gc | false | is not a known annotation
Cluster | aws.cluster.x-k8s.io/external-resource-gc | false | set the annotation on the AWSCluster
AWSManagedCluster | aws.cluster.x-k8s.io/external-resource-gc | false | on the control plane
AzureCluster | serviceoperator.azure.com/reconcile-policy | detach-on-delete | create it in Azure yourself before you create the cluster
AzureCluster | serviceoperator.azure.com/reconcile-policy | manage |
AzureCluster | azure.clusterapi.io/delete-volumes | true |
AzureCluster | azure.clusterapi.io/delete-volumes | yes | true or false
Cluster | azure.clusterapi.io/delete-volumes | true | set the annotation on the AzureCluster
VSphereMachine | delete.check.vmoperator.vmware.com/backup | pending | pre-terminate
""")
  void anAnnotationThatKeepsNothingGetsAWarning(
      String kind, String key, String value, String advice) {
    ObjectNode object = valid(kind);
    object.withObject("/metadata/annotations").put(key, value);

    List<String> warnings =
        create(object).warnings().stream().filter(text -> text.contains(key)).toList();

    assertThat(warnings).hasSize(advice == null ? 0 : 1).allMatch(text -> text.contains(advice));
  }
}
