package io.clusterapi.workload.apply;

import io.clusterapi.workload.api.ApiConnection;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes single objects in kube-system, which the cloud of a managed cluster has put there. */
public final class SystemObjects {
  private static final String NAMESPACE = "kube-system";

  private final ApiConnection connection;

  public SystemObjects(ApiConnection connection) {
    this.connection = connection;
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

  /** Sets variables of the DaemonSet's container of the same name. Other variables stay. */
  public void setEnvironment(String daemonSet, List<EnvVar> variables) {
    connection.call(
        "change DaemonSet kube-system/" + daemonSet,
        () -> {
          var sets = connection.client().apps().daemonSets().inNamespace(NAMESPACE);
          DaemonSet set = sets.withName(daemonSet).require();
          for (Container container : set.getSpec().getTemplate().getSpec().getContainers()) {
            if (container.getName().equals(daemonSet)
                && !container.getEnv().containsAll(variables)) {
              Map<String, EnvVar> all = new LinkedHashMap<>();
              Stream.concat(container.getEnv().stream(), variables.stream())
                  .forEach(one -> all.put(one.getName(), one));
              container.setEnv(List.copyOf(all.values()));
              return sets.resource(set).update();
            }
          }
          return null;
        });
  }

  public void deleteDaemonSet(String name) {
    connection.callIfPresent(
        "delete DaemonSet kube-system/" + name,
        () ->
            connection.client().apps().daemonSets().inNamespace(NAMESPACE).withName(name).delete());
  }
}
