package io.clusterapi.workload.apply;

import io.clusterapi.workload.api.ApiConnection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes single objects in kube-system, which the cloud of a managed cluster has put there. */
public final class SystemObjects {
  private static final String NAMESPACE = "kube-system";

  private final ApiConnection connection;

  public SystemObjects(ApiConnection connection) {
    this.connection = connection;
  }

  /** The UID of kube-system, which tells one cluster's data from another's. */
  public String namespaceUid() {
    return connection.call(
        "read Namespace kube-system",
        () ->
            connection.client().namespaces().withName(NAMESPACE).require().getMetadata().getUid());
  }

  public Optional<ConfigMap> findConfigMap(String name) {
    return connection.call(
        "read ConfigMap kube-system/" + name,
        () ->
            Optional.ofNullable(
                connection.client().configMaps().inNamespace(NAMESPACE).withName(name).get()));
  }

  /**
   * Changes a ConfigMap, or creates it if the change gives it data. Fails if another writer was
   * first.
   */
  public void editConfigMap(String name, Consumer<ConfigMap> change) {
    connection.call(
        "change ConfigMap kube-system/" + name,
        () -> {
          var maps = connection.client().configMaps().inNamespace(NAMESPACE);
          ConfigMap before = maps.withName(name).get();
          ConfigMap after =
              before == null
                  ? new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build()
                  : new ConfigMapBuilder(before).build();
          change.accept(after);
          if (before == null) {
            return after.getData().isEmpty() ? null : maps.resource(after).create();
          }
          return after.equals(before) ? null : maps.resource(after).update();
        });
  }

  /**
   * Sets variables of the DaemonSet's container of the same name, and takes back those that only an
   * earlier call named. Other variables stay. Without variables, the DaemonSet may be missing.
   */
  public void setEnvironment(String daemonSet, List<EnvVar> variables) {
    connection.call(
        "change DaemonSet kube-system/" + daemonSet,
        () -> {
          var sets = connection.client().apps().daemonSets().inNamespace(NAMESPACE);
          var named = sets.withName(daemonSet);
          DaemonSet before = variables.isEmpty() ? named.get() : named.require();
          if (before == null) {
            return null;
          }
          DaemonSet after = DeclaredEnvironment.apply(before, variables);
          return after.equals(before) ? null : sets.resource(after).update();
        });
  }

  public void deleteDaemonSet(String name) {
    connection.callIfPresent(
        "delete DaemonSet kube-system/" + name,
        () ->
            connection.client().apps().daemonSets().inNamespace(NAMESPACE).withName(name).delete());
  }
}
