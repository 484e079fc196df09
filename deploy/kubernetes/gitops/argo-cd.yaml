# A patch for Argo CD's ConfigMap; see docs/guide/gitops.md. Generated from HealthTable.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.cluster.x-k8s.io_Cluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Available').status == 'True' and (get('Paused').status == 'True' or (obj.spec or {}).paused) then return {status = 'Healthy', message = 'Paused'} end
    if (get('TopologyReconciled').observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the topology'} end
    if get('TopologyReconciled').reason == 'ReconcileFailed' then return {status = 'Degraded', message = explain('TopologyReconciled')} end
    if get('FaultFree').reason == 'MachineHasFault' then return {status = 'Degraded', message = explain('FaultFree')} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Available').status ~= 'True' then return {status = 'Progressing', message = explain('Available')} end
    if get('ScalingUp').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingUp')} end
    if get('ScalingDown').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingDown')} end
    if get('Remediating').status ~= 'False' then return {status = 'Progressing', message = explain('Remediating')} end
    if get('RollingOut').status ~= 'False' then return {status = 'Progressing', message = explain('RollingOut')} end
    if get('ControlPlaneMachinesReady').status ~= 'True' then return {status = 'Progressing', message = explain('ControlPlaneMachinesReady')} end
    if get('WorkerMachinesReady').status ~= 'True' then return {status = 'Progressing', message = explain('WorkerMachinesReady')} end
    if get('RollingOut').reason == 'RolloutHeld' then return {status = 'Healthy', message = explain('RollingOut')} end
    if get('TopologyReconciled').reason == 'MachineDeploymentsUpgradeDeferred' or get('TopologyReconciled').reason == 'MachinePoolsUpgradeDeferred' then return {status = 'Healthy', message = explain('TopologyReconciled')} end
    if get('TopologyReconciled').status == 'False' then return {status = 'Progressing', message = explain('TopologyReconciled')} end
    if get('ControlPlaneMachinesUpToDate').status ~= 'True' then return {status = 'Progressing', message = explain('ControlPlaneMachinesUpToDate')} end
    if get('WorkerMachinesUpToDate').status ~= 'True' then return {status = 'Progressing', message = explain('WorkerMachinesUpToDate')} end
    if get('Reconciling').status == 'True' then return {status = 'Progressing', message = explain('Reconciling')} end
    return {status = 'Healthy'}
  resource.customizations.health.cluster.x-k8s.io_ClusterClass: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('VariablesReady').status == 'False' then return {status = 'Degraded', message = explain('VariablesReady')} end
    if get('VariablesReady').status ~= 'True' then return {status = 'Progressing', message = explain('VariablesReady')} end
    return {status = 'Healthy'}
  resource.customizations.health.cluster.x-k8s.io_MachineDeployment: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Available').status == 'True' and (get('Paused').status == 'True' or (obj.spec or {}).paused) then return {status = 'Healthy', message = 'Paused'} end
    if get('FaultFree').status == 'False' then return {status = 'Degraded', message = explain('FaultFree')} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Available').status ~= 'True' then return {status = 'Progressing', message = explain('Available')} end
    if get('ScalingUp').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingUp')} end
    if get('ScalingDown').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingDown')} end
    if get('Remediating').status ~= 'False' then return {status = 'Progressing', message = explain('Remediating')} end
    if get('RollingOut').status ~= 'False' then return {status = 'Progressing', message = explain('RollingOut')} end
    if get('MachinesReady').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesReady')} end
    if get('RollingOut').reason == 'RolloutHeld' then return {status = 'Healthy', message = explain('RollingOut')} end
    if get('MachinesUpToDate').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesUpToDate')} end
    if get('Reconciling').status == 'True' then return {status = 'Progressing', message = explain('Reconciling')} end
    return {status = 'Healthy'}
  resource.customizations.health.cluster.x-k8s.io_MachinePool: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Available').status == 'True' and (get('Paused').status == 'True' or (obj.spec or {}).paused) then return {status = 'Healthy', message = 'Paused'} end
    if get('FaultFree').status == 'False' then return {status = 'Degraded', message = explain('FaultFree')} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Available').status ~= 'True' then return {status = 'Progressing', message = explain('Available')} end
    if get('ScalingUp').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingUp')} end
    if get('ScalingDown').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingDown')} end
    if get('Remediating').status ~= 'False' then return {status = 'Progressing', message = explain('Remediating')} end
    if get('RollingOut').status ~= 'False' then return {status = 'Progressing', message = explain('RollingOut')} end
    if get('MachinesReady').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesReady')} end
    if get('RollingOut').reason == 'RolloutHeld' then return {status = 'Healthy', message = explain('RollingOut')} end
    if get('MachinesUpToDate').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesUpToDate')} end
    if get('Reconciling').status == 'True' then return {status = 'Progressing', message = explain('Reconciling')} end
    return {status = 'Healthy'}
  resource.customizations.health.cluster.x-k8s.io_MachineHealthCheck: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Paused').status == 'True' then return {status = 'Healthy', message = explain('Paused')} end
    if get('RemediationAllowed').status == 'False' then return {status = 'Progressing', message = explain('RemediationAllowed')} end
    if (status.currentHealthy or 0) < (status.expectedMachines or 0) then return {status = 'Progressing', message = 'Waiting for healthy Machines'} end
    return {status = 'Healthy'}
  resource.customizations.health.bootstrap.cluster.x-k8s.io_KubeadmConfig: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.controlplane.cluster.x-k8s.io_KubeadmControlPlane: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Available').status == 'True' and (get('Paused').status == 'True' or (obj.spec or {}).paused) then return {status = 'Healthy', message = 'Paused'} end
    if get('FaultFree').status == 'False' then return {status = 'Degraded', message = explain('FaultFree')} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Available').status ~= 'True' then return {status = 'Progressing', message = explain('Available')} end
    if get('ScalingUp').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingUp')} end
    if get('ScalingDown').status ~= 'False' then return {status = 'Progressing', message = explain('ScalingDown')} end
    if get('Remediating').status ~= 'False' then return {status = 'Progressing', message = explain('Remediating')} end
    if get('RollingOut').status ~= 'False' then return {status = 'Progressing', message = explain('RollingOut')} end
    if get('MachinesReady').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesReady')} end
    if get('RollingOut').reason == 'RolloutHeld' then return {status = 'Healthy', message = explain('RollingOut')} end
    if get('MachinesUpToDate').status ~= 'True' then return {status = 'Progressing', message = explain('MachinesUpToDate')} end
    if get('Reconciling').status == 'True' then return {status = 'Progressing', message = explain('Reconciling')} end
    return {status = 'Healthy'}
  resource.customizations.health.addons.cluster.x-k8s.io_ClusterResourceSet: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('ResourcesApplied').status == 'False' then return {status = 'Healthy', message = explain('ResourcesApplied')} end
    return {status = 'Healthy'}
  resource.customizations.health.addons.cluster.x-k8s.io_HelmChartProxy: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').reason == 'HelmReleaseNotReady' or get('Ready').reason == 'ReleaseConflict' or get('Ready').reason == 'ValueParsingFailed' or get('Ready').reason == 'GetCredentialsFailed' or get('Ready').reason == 'RepositoryNotAllowed' or get('Ready').reason == 'ChartUnavailable' or get('Ready').reason == 'ChartRefused' or get('Ready').reason == 'HelmLimitExceeded' or get('Ready').reason == 'HelmInstallOrUpgradeFailed' or get('Ready').reason == 'HelmReleaseDeletionFailed' then return {status = 'Degraded', message = explain('Ready')} end
    if get('Ready').reason == 'RolloutHeld' or get('Ready').reason == 'UninstallHeld' then return {status = 'Healthy', message = explain('Ready')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_SnapshotStore: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_EtcdSnapshotSchedule: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_EtcdSnapshot: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_EtcdRestore: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_CredentialRotation: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_AccessGrant: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_DeletionRequest: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').reason == 'GracePeriod' then return {status = 'Healthy', message = explain('Ready')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_RolloutPolicy: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Healthy', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Healthy', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_MaintenanceWindow: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_WorkloadCheck: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.operations.clusterapi.io_UpgradeCheck: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if status.observedGeneration ~= obj.metadata.generation or (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Stalled').status == 'True' then return {status = 'Degraded', message = explain('Stalled')} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AWSCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AWSMachinePool: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_VSphereCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AzureCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AzureMachinePool: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AzureASOManagedCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AzureASOManagedControlPlane: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_AzureASOManagedMachinePool: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_MaasCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
  resource.customizations.health.infrastructure.cluster.x-k8s.io_DevCluster: |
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
    if obj.metadata.deletionTimestamp ~= nil then return {status = 'Progressing', message = 'Being deleted'} end
    if (status.observedGeneration or obj.metadata.generation) ~= obj.metadata.generation then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if (status.v1beta2 or status).conditions == nil then return {status = 'Progressing', message = 'Waiting for the controller'} end
    if get('Ready').status ~= 'True' then return {status = 'Progressing', message = explain('Ready')} end
    return {status = 'Healthy'}
