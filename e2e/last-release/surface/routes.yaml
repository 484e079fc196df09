/api: &id015
  GET:
    authenticated: true
    returns: ['200', application/json, application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList, '304']
/api/v1:
  GET:
    authenticated: true
    returns: ['200', application/json, '304']
/api/v1/configmaps: &id014
  GET: &id006
    authenticated: true
    query: [labelSelector, fieldSelector, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks, includeObject, resourceVersionMatch, sendInitialEvents, limit,
      continue]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
/api/v1/events: &id022
  GET: &id011
    authenticated: true
    query: [labelSelector, fieldSelector, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks, includeObject, limit, continue]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
/api/v1/namespaces:
  /{name} DELETE: &id007
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, propagationPolicy, orphanDependents, gracePeriodSeconds, preconditions.uid, preconditions.resourceVersion]
    returns: ['200', application/json, application/yaml]
  /{name} GET: &id008
    authenticated: true
    query: [includeObject, watch, resourceVersion, timeoutSeconds, allowWatchBookmarks]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,
      application/json;stream=watch]
  /{name} PATCH: &id009
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation, force]
    required: [a body]
    returns: ['200', application/json, application/yaml, '201', application/json, application/yaml]
  /{name} PUT: &id005
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/finalize PUT: *id005
  /{name}/status GET: &id016
    authenticated: true
    query: [includeObject]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1]
  /{name}/status PATCH: &id017
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json, application/apply-patch+yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation, force]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/status PUT: *id005
  GET: *id006
  POST: &id010
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['201', application/json, application/yaml]
/api/v1/namespaces/{namespace}/configmaps: &id012
  /{name} DELETE: *id007
  /{name} GET: *id008
  /{name} PATCH: *id009
  /{name} PUT: *id005
  DELETE: &id013
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun, propagationPolicy, orphanDependents, gracePeriodSeconds, labelSelector, fieldSelector, limit, continue, includeObject]
    returns: ['200', application/json, application/yaml, application/json;as=Table;g=meta.k8s.io;v=v1, application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1]
  GET: *id006
  POST: *id010
/api/v1/namespaces/{namespace}/events: &id023
  /{name} GET: *id008
  GET: *id011
/api/v1/namespaces/{namespace}/secrets: *id012
/api/v1/namespaces/{namespace}/serviceaccounts:
  /{name} DELETE: *id007
  /{name} GET: *id008
  /{name} PATCH: *id009
  /{name} PUT: *id005
  /{name}/token POST:
    accepts: [application/json, application/yaml]
    authenticated: true
    query: [dryRun]
    required: [a body]
    returns: ['201', application/json]
  DELETE: *id013
  GET: *id006
  POST: *id010
/api/v1/secrets: *id014
/api/v1/serviceaccounts: *id014
/apis: *id015
/apis/addons.cluster.x-k8s.io/v1alpha1/helmchartproxies: *id014
/apis/addons.cluster.x-k8s.io/v1alpha1/helmreleaseproxies: *id014
/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/helmchartproxies: &id018
  /{name} DELETE: *id007
  /{name} GET: *id008
  /{name} PATCH: *id009
  /{name} PUT: *id005
  /{name}/status GET: *id016
  /{name}/status PATCH: *id017
  /{name}/status PUT: *id005
  DELETE: *id013
  GET: *id006
  POST: *id010
/apis/addons.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/helmreleaseproxies: *id018
/apis/addons.cluster.x-k8s.io/v1beta1/clusterresourcesetbindings: *id014
/apis/addons.cluster.x-k8s.io/v1beta1/clusterresourcesets: *id014
/apis/addons.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterresourcesetbindings: *id012
/apis/addons.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterresourcesets: *id018
/apis/addons.cluster.x-k8s.io/v1beta2/clusterresourcesetbindings: *id014
/apis/addons.cluster.x-k8s.io/v1beta2/clusterresourcesets: *id014
/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterresourcesetbindings: *id012
/apis/addons.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterresourcesets: *id018
/apis/apiextensions.k8s.io/v1/customresourcedefinitions: &id021
  /{name} GET: *id008
  GET: *id006
/apis/authentication.k8s.io/v1/selfsubjectreviews: &id019
  POST:
    accepts: [application/json, application/yaml]
    authenticated: true
    required: [a body]
    returns: ['201', application/json]
/apis/authorization.k8s.io/v1/selfsubjectaccessreviews: *id019
/apis/authorization.k8s.io/v1/selfsubjectrulesreviews: *id019
/apis/bootstrap.cluster.x-k8s.io/v1beta1/kubeadmconfigs: *id014
/apis/bootstrap.cluster.x-k8s.io/v1beta1/kubeadmconfigtemplates: *id014
/apis/bootstrap.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmconfigs: *id018
/apis/bootstrap.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmconfigtemplates: *id012
/apis/bootstrap.cluster.x-k8s.io/v1beta2/kubeadmconfigs: *id014
/apis/bootstrap.cluster.x-k8s.io/v1beta2/kubeadmconfigtemplates: *id014
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmconfigs: *id018
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmconfigtemplates: *id012
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/nodeadmconfigs: *id018
/apis/bootstrap.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/nodeadmconfigtemplates: *id012
/apis/bootstrap.cluster.x-k8s.io/v1beta2/nodeadmconfigs: *id014
/apis/bootstrap.cluster.x-k8s.io/v1beta2/nodeadmconfigtemplates: *id014
/apis/cluster.x-k8s.io/v1beta1/clusterclasses: *id014
/apis/cluster.x-k8s.io/v1beta1/clusters: *id014
/apis/cluster.x-k8s.io/v1beta1/machinedeployments: *id014
/apis/cluster.x-k8s.io/v1beta1/machinedrainrules: *id014
/apis/cluster.x-k8s.io/v1beta1/machinehealthchecks: *id014
/apis/cluster.x-k8s.io/v1beta1/machinepools: *id014
/apis/cluster.x-k8s.io/v1beta1/machines: *id014
/apis/cluster.x-k8s.io/v1beta1/machinesets: *id014
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusterclasses: *id018
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/clusters: *id018
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinedeployments: &id020
  /{name} DELETE: *id007
  /{name} GET: *id008
  /{name} PATCH: *id009
  /{name} PUT: *id005
  /{name}/scale GET:
    authenticated: true
    returns: ['200', application/json, application/yaml]
  /{name}/scale PATCH:
    accepts: [application/merge-patch+json, application/json-patch+json, application/strategic-merge-patch+json]
    authenticated: true
    query: [dryRun, fieldManager, fieldValidation]
    required: [a body]
    returns: ['200', application/json, application/yaml]
  /{name}/scale PUT: *id005
  /{name}/status GET: *id016
  /{name}/status PATCH: *id017
  /{name}/status PUT: *id005
  DELETE: *id013
  GET: *id006
  POST: *id010
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinedrainrules: *id012
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinehealthchecks: *id018
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinepools: *id020
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machines: *id018
/apis/cluster.x-k8s.io/v1beta1/namespaces/{namespace}/machinesets: *id020
/apis/cluster.x-k8s.io/v1beta2/clusterclasses: *id014
/apis/cluster.x-k8s.io/v1beta2/clusterhistories:
  GET:
    authenticated: true
    query: [fieldSelector, limit, continue]
    returns: ['200', application/json]
/apis/cluster.x-k8s.io/v1beta2/clusters: *id014
/apis/cluster.x-k8s.io/v1beta2/machinedeployments: *id014
/apis/cluster.x-k8s.io/v1beta2/machinedrainrules: *id014
/apis/cluster.x-k8s.io/v1beta2/machinehealthchecks: *id014
/apis/cluster.x-k8s.io/v1beta2/machinepools: *id014
/apis/cluster.x-k8s.io/v1beta2/machines: *id014
/apis/cluster.x-k8s.io/v1beta2/machinesets: *id014
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusterclasses: *id018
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
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/clusters: *id018
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinedeployments: *id020
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinedrainrules: *id012
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinehealthchecks: *id018
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinepools: *id020
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machines: *id018
/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machinesets: *id020
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/backupstatus:
  GET:
    authenticated: true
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
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/providers: *id021
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/{namespace}/waits:
  POST:
    accepts: [application/json]
    authenticated: true
    required: [a body]
    returns: ['200', application/json]
/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta1/kubeadmcontrolplanes: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta1/kubeadmcontrolplanetemplates: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmcontrolplanes: *id020
/apis/controlplane.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/kubeadmcontrolplanetemplates: *id012
/apis/controlplane.cluster.x-k8s.io/v1beta2/awsmanagedcontrolplanes: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta2/awsmanagedcontrolplanetemplates: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta2/kubeadmcontrolplanes: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta2/kubeadmcontrolplanetemplates: *id014
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedcontrolplanes: *id018
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedcontrolplanetemplates: *id012
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmcontrolplanes: *id020
/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/kubeadmcontrolplanetemplates: *id012
/apis/events.k8s.io/v1/events: *id022
/apis/events.k8s.io/v1/namespaces/{namespace}/events: *id023
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclustercontrolleridentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusterroleidentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclusterstaticidentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsmachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/awsmachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedcontrolplanes: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedcontrolplanetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedmachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureasomanagedmachinepooltemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclusteridentities: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azureclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepoolmachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinepooltemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedcontrolplanes: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedcontrolplanetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedmachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/azuremanagedmachinepooltemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasmachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/maasmachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsmachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/awsmachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedcontrolplanes: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedcontrolplanetemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedmachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureasomanagedmachinepooltemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclusteridentities: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azureclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepoolmachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinepooltemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedcontrolplanes: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedcontrolplanetemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedmachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/azuremanagedmachinepooltemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasmachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/maasmachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vsphereclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vsphereclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspheremachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspheremachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/vspherevms: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclusteridentities: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vsphereclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheredeploymentzones: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspherefailuredomains: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheremachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspheremachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta1/vspherevms: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclustercontrolleridentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusterroleidentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclusterstaticidentities: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsfargateprofiles: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinepooltemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/awsmanagedmachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinepools: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinepooltemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/devmachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsfargateprofiles: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinepooltemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/awsmanagedmachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinepools: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinepooltemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/devmachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vsphereclusters: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vsphereclustertemplates: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspheremachines: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspheremachinetemplates: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/vspherevms: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclusteridentities: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclusters: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vsphereclustertemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheredeploymentzones: *id018
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspherefailuredomains: *id012
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheremachines: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspheremachinetemplates: *id014
/apis/infrastructure.cluster.x-k8s.io/v1beta2/vspherevms: *id014
/apis/ipam.cluster.x-k8s.io/v1alpha1/globalinclusterippools: *id018
/apis/ipam.cluster.x-k8s.io/v1alpha1/inclusterippools: *id014
/apis/ipam.cluster.x-k8s.io/v1alpha1/ipaddressclaims: *id014
/apis/ipam.cluster.x-k8s.io/v1alpha1/ipaddresses: *id014
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/inclusterippools: *id018
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/ipaddressclaims: *id018
/apis/ipam.cluster.x-k8s.io/v1alpha1/namespaces/{namespace}/ipaddresses: *id012
/apis/ipam.cluster.x-k8s.io/v1alpha2/globalinclusterippools: *id018
/apis/ipam.cluster.x-k8s.io/v1alpha2/inclusterippools: *id014
/apis/ipam.cluster.x-k8s.io/v1alpha2/namespaces/{namespace}/inclusterippools: *id018
/apis/ipam.cluster.x-k8s.io/v1beta1/ipaddressclaims: *id014
/apis/ipam.cluster.x-k8s.io/v1beta1/ipaddresses: *id014
/apis/ipam.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/ipaddressclaims: *id018
/apis/ipam.cluster.x-k8s.io/v1beta1/namespaces/{namespace}/ipaddresses: *id012
/apis/ipam.cluster.x-k8s.io/v1beta2/ipaddressclaims: *id014
/apis/ipam.cluster.x-k8s.io/v1beta2/ipaddresses: *id014
/apis/ipam.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/ipaddressclaims: *id018
/apis/ipam.cluster.x-k8s.io/v1beta2/namespaces/{namespace}/ipaddresses: *id012
/apis/operations.clusterapi.io/v1alpha1/accessgrants: *id014
/apis/operations.clusterapi.io/v1alpha1/credentialrotations: *id014
/apis/operations.clusterapi.io/v1alpha1/deletionrequests: *id014
/apis/operations.clusterapi.io/v1alpha1/etcdrestores: *id014
/apis/operations.clusterapi.io/v1alpha1/etcdsnapshots: *id014
/apis/operations.clusterapi.io/v1alpha1/etcdsnapshotschedules: *id014
/apis/operations.clusterapi.io/v1alpha1/maintenancewindows: *id014
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/accessgrants: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/credentialrotations: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/deletionrequests: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdrestores: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdsnapshots: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/etcdsnapshotschedules: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/maintenancewindows: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/rolloutpolicies: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/snapshotstores: *id018
/apis/operations.clusterapi.io/v1alpha1/namespaces/{namespace}/upgradechecks: *id018
/apis/operations.clusterapi.io/v1alpha1/rolloutpolicies: *id014
/apis/operations.clusterapi.io/v1alpha1/snapshotstores: *id014
/apis/operations.clusterapi.io/v1alpha1/upgradechecks: *id014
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
/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/rolebindings: *id012
/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/roles: *id012
/apis/rbac.authorization.k8s.io/v1/rolebindings: *id014
/apis/rbac.authorization.k8s.io/v1/roles: *id014
/apis/runtime.cluster.x-k8s.io/v1beta2/extensionconfigs: *id018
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
/auth/methods:
  GET:
    returns: ['200', application/json]
/auth/oidc/callback:
  GET:
    query: [state, code, error]
    returns: ['303']
/auth/oidc/start:
  GET:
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
