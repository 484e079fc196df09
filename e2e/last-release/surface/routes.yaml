/api: &id016
  GET:
    authenticated: true
    returns: ['200', application/json, application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList, '304']
/api/v1:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/api/v1/configmaps: &id015
  GET: &id007
    authenticated: true
    query: [labelSelector, fieldSelector, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks, includeObject, resourceVersionMatch, sendInitialEvents, limit,
      continue]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
/api/v1/events: &id023
  GET: &id012
    authenticated: true
    query: [labelSelector, fieldSelector, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks, includeObject, limit, continue]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
/api/v1/namespaces:
  /{name} DELETE: &id008
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, propagationPolicy, orphanDependents, gracePeriodSeconds, preconditions.uid, preconditions.resourceVersion]
    returns: ['200', application/json, application/yaml]
  /{name} GET: &id009
    authenticated: true
    query: [includeObject, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
  /{name} PATCH: &id010
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation, force]
    required: [a body]
    returns: ['200', application/json, application/yaml, '201', application/json, application/yaml]
  /{name} PUT: &id006
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/finalize PUT: *id006
  /{name}/status GET: &id017
    authenticated: true
    query: [includeObject]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1]
  /{name}/status PATCH: &id018
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation, force]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/status PUT: *id006
  GET: *id007
  POST: &id011
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['201', application/json, application/yaml]
/api/v1/namespaces/{namespace}/configmaps: &id013
  /{name} DELETE: *id008
  /{name} GET: *id009
  /{name} PATCH: *id010
  /{name} PUT: *id006
  DELETE: &id014
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, propagationPolicy, orphanDependents, gracePeriodSeconds, labelSelector, fieldSelector, limit, continue, includeObject]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1]
  GET: *id007
  POST: *id011
/api/v1/namespaces/{namespace}/events: &id024
  /{name} GET: *id009
  GET: *id012
/api/v1/namespaces/{namespace}/secrets: *id013
/api/v1/namespaces/{namespace}/serviceaccounts:
  /{name} DELETE: *id008
  /{name} GET: *id009
  /{name} PATCH: *id010
  /{name} PUT: *id006
  /{name}/token POST:
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun]
    required: [a body]
    returns: ['201', application/json]
  DELETE: *id014
  GET: *id007
  POST: *id011
/api/v1/secrets: *id015
/api/v1/serviceaccounts: *id015
/apis: *id016
/apis/addons.cluster.x-k8s.io/v1alpha1/helmchartproxies: *id015
/apis/addons.cluster.x-k8s.io/v1alpha1/helmreleaseproxies: *id015
/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/helmchartproxies: &id019
  /{name} DELETE: *id008
  /{name} GET: *id009
  /{name} PATCH: *id010
  /{name} PUT: *id006
  /{name}/status GET: *id017
  /{name}/status PATCH: *id018
  /{name}/status PUT: *id006
  DELETE: *id014
  GET: *id007
  POST: *id011
/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/helmreleaseproxies: *id019
/apis/addons.cluster.x-k8s.io/v1beta1/clusterresourcesetbindings: *id015
/apis/addons.cluster.x-k8s.io/v1beta1/clusterresourcesets: *id015
/apis/addons.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterresourcesetbindings: *id013
/apis/addons.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterresourcesets: *id019
/apis/addons.cluster.x-k8s.io/v1beta2/clusterresourcesetbindings: *id015
/apis/addons.cluster.x-k8s.io/v1beta2/clusterresourcesets: *id015
/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterresourcesetbindings: *id013
/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterresourcesets: *id019
/apis/apiextensions.k8s.io/v1/customresourcedefinitions: &id022
  /{name} GET: *id009
  GET: *id007
/apis/authentication.k8s.io/v1/selfsubjectreviews: &id020
  POST:
    accepts: [application/json, application/yaml]
    authenticated: true
    required: [a body]
    returns: ['201', application/json]
/apis/authorization.k8s.io/v1/selfsubjectaccessreviews: *id020
/apis/authorization.k8s.io/v1/selfsubjectrulesreviews: *id020
/apis/bootstrap.cluster.x-k8s.io/v1beta1/kubeadmconfigs: *id015
/apis/bootstrap.cluster.x-k8s.io/v1beta1/kubeadmconfigtemplates: *id015
/apis/bootstrap.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmconfigs: *id019
/apis/bootstrap.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmconfigtemplates: *id013
/apis/bootstrap.cluster.x-k8s.io/v1beta2/kubeadmconfigs: *id015
/apis/bootstrap.cluster.x-k8s.io/v1beta2/kubeadmconfigtemplates: *id015
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmconfigs: *id019
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmconfigtemplates: *id013
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/nodeadmconfigs: *id019
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/nodeadmconfigtemplates: *id013
/apis/bootstrap.cluster.x-k8s.io/v1beta2/nodeadmconfigs: *id015
/apis/bootstrap.cluster.x-k8s.io/v1beta2/nodeadmconfigtemplates: *id015
/apis/cluster.x-k8s.io/v1beta1/clusterclasses: *id015
/apis/cluster.x-k8s.io/v1beta1/clusters: *id015
/apis/cluster.x-k8s.io/v1beta1/machinedeployments: *id015
/apis/cluster.x-k8s.io/v1beta1/machinedrainrules: *id015
/apis/cluster.x-k8s.io/v1beta1/machinehealthchecks: *id015
/apis/cluster.x-k8s.io/v1beta1/machinepools: *id015
/apis/cluster.x-k8s.io/v1beta1/machines: *id015
/apis/cluster.x-k8s.io/v1beta1/machinesets: *id015
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterclasses: *id019
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusters: *id019
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinedeployments: &id021
  /{name} DELETE: *id008
  /{name} GET: *id009
  /{name} PATCH: *id010
  /{name} PUT: *id006
  /{name}/scale GET:
    authenticated: true
    returns: ['200', application/json, application/yaml]
  /{name}/scale PATCH:
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/scale PUT: *id006
  /{name}/status GET: *id017
  /{name}/status PATCH: *id018
  /{name}/status PUT: *id006
  DELETE: *id014
  GET: *id007
  POST: *id011
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinedrainrules: *id013
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinehealthchecks: *id019
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinepools: *id021
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machines: *id019
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinesets: *id021
/apis/cluster.x-k8s.io/v1beta2/clusterclasses: *id015
/apis/cluster.x-k8s.io/v1beta2/clusterhistories:
  GET:
    authenticated: true
    query: [fieldSelector, limit, continue]
    returns: ['200', application/json]
/apis/cluster.x-k8s.io/v1beta2/clusters: *id015
/apis/cluster.x-k8s.io/v1beta2/machinedeployments: *id015
/apis/cluster.x-k8s.io/v1beta2/machinedrainrules: *id015
/apis/cluster.x-k8s.io/v1beta2/machinehealthchecks: *id015
/apis/cluster.x-k8s.io/v1beta2/machinepools: *id015
/apis/cluster.x-k8s.io/v1beta2/machines: *id015
/apis/cluster.x-k8s.io/v1beta2/machinesets: *id015
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterclasses: *id019
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterhistories:
  /{name} GET:
    authenticated: true
    query: [limit, continue, watch, resourceVersion, timeoutSeconds, level, uid, until]
    returns: ['200', application/json, application/json;stream=watch]
  /{name}/moment GET:
    authenticated: true
    query: [at, limit, continue]
    returns: ['200', application/json]
  GET:
    authenticated: true
    query: [fieldSelector, limit, continue, watch, resourceVersion, timeoutSeconds, level, uid]
    returns: ['200', application/json, application/json;stream=watch]
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusters: *id019
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinedeployments: *id021
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinedrainrules: *id013
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinehealthchecks: *id019
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinepools: *id021
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machines: *id019
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinesets: *id021
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/backupstatus:
  GET:
    authenticated: true
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/databaserecoveries:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/diagnostics:
  GET:
    authenticated: true
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/featurelevels:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/kafkarecoveries:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/moves:
  POST:
    authenticated: true
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/moves/{service}/{step}:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/checks:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/diagnostics:
  /{name} GET:
    authenticated: true
    returns: ['200', application/json]
  GET:
    authenticated: true
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/plans:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/providers: *id022
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/upgrades:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/waits:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers: *id015
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/rollouts:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/usersessions:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/controlplane.cluster.x-k8s.io/v1beta1/kubeadmcontrolplanes: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta1/kubeadmcontrolplanetemplates: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmcontrolplanes: *id021
/apis/controlplane.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmcontrolplanetemplates: *id013
/apis/controlplane.cluster.x-k8s.io/v1beta2/awsmanagedcontrolplanes: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta2/awsmanagedcontrolplanetemplates: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta2/kubeadmcontrolplanes: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta2/kubeadmcontrolplanetemplates: *id015
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedcontrolplanes: *id019
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedcontrolplanetemplates: *id013
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmcontrolplanes: *id021
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmcontrolplanetemplates: *id013
/apis/events.k8s.io/v1/events: *id023
/apis/events.k8s.io/v1/namespaces/{namespace}/events: *id024
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclustercontrolleridentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusterroleidentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusterstaticidentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsmachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsmachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedcontrolplanes: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedcontrolplanetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedmachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedmachinepooltemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclusteridentities: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepoolmachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepooltemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedcontrolplanes: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedcontrolplanetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedmachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedmachinepooltemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasmachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasmachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsmachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsmachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedcontrolplanes: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedcontrolplanetemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedmachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedmachinepooltemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclusteridentities: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepoolmachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepooltemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedcontrolplanes: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedcontrolplanetemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedmachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedmachinepooltemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasmachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasmachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vsphereclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vsphereclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspheremachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspheremachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspherevms: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclusteridentities: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheredeploymentzones: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspherefailuredomains: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheremachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheremachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspherevms: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclustercontrolleridentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusterroleidentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusterstaticidentities: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsfargateprofiles: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinepooltemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedmachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinepools: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinepooltemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsfargateprofiles: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinepooltemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedmachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinepools: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinepooltemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vsphereclusters: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vsphereclustertemplates: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspheremachines: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspheremachinetemplates: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspherevms: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclusteridentities: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclusters: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclustertemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheredeploymentzones: *id019
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspherefailuredomains: *id013
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheremachines: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheremachinetemplates: *id015
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspherevms: *id015
/apis/ipam.cluster.x-k8s.io/v1alpha1/globalinclusterippools: *id019
/apis/ipam.cluster.x-k8s.io/v1alpha1/inclusterippools: *id015
/apis/ipam.cluster.x-k8s.io/v1alpha1/ipaddressclaims: *id015
/apis/ipam.cluster.x-k8s.io/v1alpha1/ipaddresses: *id015
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/inclusterippools: *id019
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/ipaddressclaims: *id019
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/ipaddresses: *id013
/apis/ipam.cluster.x-k8s.io/v1alpha2/globalinclusterippools: *id019
/apis/ipam.cluster.x-k8s.io/v1alpha2/inclusterippools: *id015
/apis/ipam.cluster.x-k8s.io/v1alpha2/namespaces/{namespace}/inclusterippools: *id019
/apis/ipam.cluster.x-k8s.io/v1beta1/ipaddressclaims: *id015
/apis/ipam.cluster.x-k8s.io/v1beta1/ipaddresses: *id015
/apis/ipam.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/ipaddressclaims: *id019
/apis/ipam.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/ipaddresses: *id013
/apis/ipam.cluster.x-k8s.io/v1beta2/ipaddressclaims: *id015
/apis/ipam.cluster.x-k8s.io/v1beta2/ipaddresses: *id015
/apis/ipam.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/ipaddressclaims: *id019
/apis/ipam.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/ipaddresses: *id013
/apis/operations.clusterapi.io/v1alpha1/accessgrants: *id015
/apis/operations.clusterapi.io/v1alpha1/credentialrotations: *id015
/apis/operations.clusterapi.io/v1alpha1/deletionrequests: *id015
/apis/operations.clusterapi.io/v1alpha1/etcdrestores: *id015
/apis/operations.clusterapi.io/v1alpha1/etcdsnapshots: *id015
/apis/operations.clusterapi.io/v1alpha1/etcdsnapshotschedules: *id015
/apis/operations.clusterapi.io/v1alpha1/maintenancewindows: *id015
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/accessgrants: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/credentialrotations: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/deletionrequests: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdrestores: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdsnapshots: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdsnapshotschedules: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/maintenancewindows: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/rolloutpolicies: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/snapshotstores: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/upgradechecks: *id019
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/workloadchecks: *id019
/apis/operations.clusterapi.io/v1alpha1/rolloutpolicies: *id015
/apis/operations.clusterapi.io/v1alpha1/snapshotstores: *id015
/apis/operations.clusterapi.io/v1alpha1/upgradechecks: *id015
/apis/operations.clusterapi.io/v1alpha1/workloadchecks: *id015
/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/plans:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/plans.cluster.x-k8s.io/v1alpha1/safetyreports:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/rolebindings: *id013
/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/roles: *id013
/apis/rbac.authorization.k8s.io/v1/rolebindings: *id015
/apis/rbac.authorization.k8s.io/v1/roles: *id015
/apis/runtime.cluster.x-k8s.io/v1beta2/extensionconfigs: *id019
/apis/{group}:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/apis/{group}/{version}:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/auth/links:
  POST:
    authenticated: true
    returns: ['201', application/json]
/auth/login:
  GET:
    returns: ['200', application/json]
/auth/login/end:
  POST:
    accepts: [application/json]
    required: [a body]
    returns: ['200', application/json]
/auth/login/finish:
  POST:
    accepts: [application/json]
    required: [a body]
    returns: ['201', application/json, '202', application/json]
/auth/login/start:
  POST:
    accepts: [application/json]
    required: [a body]
    returns: ['200', application/json]
/auth/methods:
  GET:
    returns: ['200', application/json]
/auth/oidc/callback:
  GET:
    query: [state, code, error]
    returns: ['303']
/auth/oidc/start:
  GET:
    query: [prompt]
    returns: ['303']
/auth/session:
  DELETE:
    returns: ['204']
  GET:
    returns: ['200', application/json]
  POST:
    accepts: [application/json]
    required: [a body]
    returns: ['201', application/json]
/healthz:
  GET:
    returns: ['200', text/plain]
/healthz/{check}:
  GET:
    returns: ['200', text/plain]
/livez:
  GET:
    returns: ['200', text/plain]
/livez/{check}:
  GET:
    returns: ['200', text/plain]
/openapi:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/openapi/v2:
  GET:
    authenticated: true
    returns: ['200', application/json, application/com.github.proto-openapi.spec.v2.v1.0+protobuf, '304']
/openapi/v3:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/openapi/v3/api/v1:
  GET:
    authenticated: true
    query: [hash]
    returns: ['200', application/json, '304']
/openapi/v3/apis/{group}/{version}:
  GET:
    authenticated: true
    query: [hash]
    returns: ['200', application/json, '304']
/q/health:
  GET:
    returns: ['200', application/json, '503', application/json]
/q/health/{probe}:
  GET:
    returns: ['200', application/json, '503', application/json]
/q/info:
  GET:
    returns: ['200', application/json]
/q/metrics:
  GET:
    returns: ['200', text/plain, application/openmetrics-text]
/q/targets:
  /{name} GET:
    authenticated: true
    returns: ['200', text/plain]
  GET:
    authenticated: true
    returns: ['200', application/json]
/readyz:
  GET:
    returns: ['200', text/plain]
/readyz/{check}:
  GET:
    returns: ['200', text/plain]
/restores/{namespace}/{store}:
  /{name} GET:
    returns: ['200', application/octet-stream]
/version:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
