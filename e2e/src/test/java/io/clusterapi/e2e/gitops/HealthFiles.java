package io.clusterapi.e2e.gitops;

import io.clusterapi.e2e.gitops.HealthTable.Row;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the table as Lua and as CEL. In v1beta1, the conditions are below status.v1beta2. */
final class HealthFiles {
  static final Path ARGO = Settings.root().resolve("deploy/kubernetes/gitops/argo-cd.yaml");
  static final Path FLUX = ARGO.resolveSibling("flux.yaml");

  private static final String LUA_START =
      """
      local status = obj.status or {}
      local function get(name)
        for _, c in ipairs((status.v1beta2 or status).conditions or {}) do
          if c.type == name then return c end
        end
        return {}
      end
      local function explain(name)
        local c = get(name)
        return name .. ': ' .. (c.message ~= '' and c.message or c.reason or 'not reported yet')
      end
      """;

  private HealthFiles() {}

  static String renderArgo() {
    StringBuilder text =
        new StringBuilder(
            """
            # A patch for Argo CD's ConfigMap; see docs/guide/gitops.md. Generated from HealthTable.
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: argocd-cm
            data:
            """);
    for (Kind kind : HealthTable.kinds()) {
      text.append("  resource.customizations.health." + kind.group() + "_" + kind.kind() + ": |\n");
      text.append(LUA_START.indent(4));
      for (Row row : HealthTable.rows(kind.kind())) {
        text.append(
            "if %s then return {status = '%s', message = %s} end"
                .formatted(row.lua(), row.health().argo, row.message())
                .indent(4));
      }
      text.append("    return {status = 'Healthy'}\n");
    }
    return text.toString();
  }

  /** Flux takes an object that is neither failed nor current as in progress. */
  static String renderFlux() {
    StringBuilder text =
        new StringBuilder(
            """
            # A patch for Flux's Kustomizations; see docs/guide/gitops.md. Generated from HealthTable.
            apiVersion: kustomize.toolkit.fluxcd.io/v1
            kind: Kustomization
            metadata:
              name: clusters
            spec:
              healthCheckExprs:
            """);
    for (Kind kind : HealthTable.kinds()) {
      text.append("  - apiVersion: " + kind.apiVersion() + "\n    kind: " + kind.kind() + "\n");
      text.append("    failed: |\n").append(expression(kind, Health.FAILED.flux).indent(6));
      text.append("    current: |\n").append(expression(kind, Health.READY.flux).indent(6));
    }
    return text.toString();
  }

  private static String expression(Kind kind, String status) {
    List<Row> rows =
        HealthTable.rows(kind.kind()).stream().filter(row -> !row.cel().isEmpty()).toList();
    boolean otherwise = Health.READY.flux.equals(status);
    int end = rows.size();
    while (end > 0 && rows.get(end - 1).health().flux.equals(status) == otherwise) {
      end--;
    }
    if (rows.subList(0, end).stream().allMatch(HealthTable.DELETING::equals)) {
      // An expression that reads a missing status fails.
      return otherwise ? "!" + HealthTable.DELETING.cel() : "false";
    }
    // Flux has no cel.bind, so a list of one element gives the value its name.
    return rows.subList(0, end).stream()
        .map(row -> "  " + row.cel() + " ? " + row.health().flux.equals(status) + " :\n")
        .collect(
            Collectors.joining(
                "",
                "[has(status.v1beta2) ? status.v1beta2 : status].all(s,\n",
                "  " + otherwise + ")"));
  }
}
