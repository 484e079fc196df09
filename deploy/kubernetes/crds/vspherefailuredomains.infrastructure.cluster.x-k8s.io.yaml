apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    cluster.x-k8s.io/v1beta1: v1beta1
    cluster.x-k8s.io/v1beta2: v1beta2
  name: vspherefailuredomains.infrastructure.cluster.x-k8s.io
spec:
  group: infrastructure.cluster.x-k8s.io
  names:
    kind: VSphereFailureDomain
    categories:
      - cluster-api
    listKind: VSphereFailureDomainList
    plural: vspherefailuredomains
    singular: vspherefailuredomain
  scope: Cluster
  versions:
    - additionalPrinterColumns:
        - jsonPath: .metadata.creationTimestamp
          name: Age
          type: date
      name: v1beta2
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                region:
                  description: The region.
                  properties:
                    name:
                      description: Name of the tag.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    tagCategory:
                      description: Category of the tag.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    type:
                      description: Kind of inventory object that has the tag.
                      enum:
                        - Datacenter
                        - ComputeCluster
                        - HostGroup
                      type: string
                  required:
                    - name
                    - tagCategory
                    - type
                  type: object
                topology:
                  description: Location of the failure domain in the vCenter inventory.
                  properties:
                    computeCluster:
                      description: Compute cluster.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    datacenter:
                      description: Datacenter.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    datastore:
                      description: Datastore of the machines in this failure domain.
                      maxLength: 2048
                      minLength: 1
                      type: string
                    hosts:
                      description: ESXi hosts on which the machines must run.
                      properties:
                        hostGroupName:
                          description: Group of hosts.
                          maxLength: 2048
                          minLength: 1
                          type: string
                        vmGroupName:
                          description: Group of virtual machines.
                          maxLength: 2048
                          minLength: 1
                          type: string
                      required:
                        - hostGroupName
                        - vmGroupName
                      type: object
                    networkConfigurations:
                      description: "Networks of the machines in this failure domain, with their settings."
                      items:
                        properties:
                          addressesFromPools:
                            description: IP pools from which addresses are allocated.
                            items:
                              properties:
                                apiGroup:
                                  description: API group of the pool.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                                kind:
                                  description: Kind of the pool.
                                  maxLength: 63
                                  minLength: 1
                                  pattern: "^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$"
                                  type: string
                                name:
                                  description: Name of the pool.
                                  maxLength: 253
                                  minLength: 1
                                  pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                                  type: string
                              required:
                                - apiGroup
                                - kind
                                - name
                              type: object
                            maxItems: 128
                            type: array
                          dhcp4:
                            description: Whether to use DHCP for IPv4. Cannot be combined with IPv4 addresses in ipAddrs.
                            type: boolean
                          dhcp4Overrides:
                            description: Which settings the guest takes from DHCP for IPv4.
                            properties:
                              hostname:
                                description: Name sent to the DHCP server.
                                maxLength: 1024
                                type: string
                              routeMetric:
                                description: Metric of routes.
                                format: int32
                                minimum: 0.0
                                type: integer
                              sendHostname:
                                description: Whether the guest sends its host name.
                                type: boolean
                              useDNS:
                                description: Whether the guest uses the DHCP server's name servers.
                                type: boolean
                              useDomains:
                                description: "Use of the DHCP server's domain: true, false or route."
                                maxLength: 128
                                type: string
                              useHostname:
                                description: Whether the guest uses the host name from the DHCP server.
                                type: boolean
                              useMTU:
                                description: Whether the guest uses the MTU from the DHCP server.
                                type: boolean
                              useNTP:
                                description: Whether the guest uses the DHCP server's time servers.
                                type: boolean
                              useRoutes:
                                description: Whether the guest uses the routes from the DHCP server.
                                maxLength: 128
                                type: string
                            type: object
                          dhcp6:
                            description: Whether to use DHCP for IPv6. Cannot be combined with IPv6 addresses in ipAddrs.
                            type: boolean
                          dhcp6Overrides:
                            description: Which settings the guest takes from DHCP for IPv6.
                            properties:
                              hostname:
                                description: Name sent to the DHCP server.
                                maxLength: 1024
                                type: string
                              routeMetric:
                                description: Metric of routes.
                                format: int32
                                minimum: 0.0
                                type: integer
                              sendHostname:
                                description: Whether the guest sends its host name.
                                type: boolean
                              useDNS:
                                description: Whether the guest uses the DHCP server's name servers.
                                type: boolean
                              useDomains:
                                description: "Use of the DHCP server's domain: true, false or route."
                                maxLength: 128
                                type: string
                              useHostname:
                                description: Whether the guest uses the host name from the DHCP server.
                                type: boolean
                              useMTU:
                                description: Whether the guest uses the MTU from the DHCP server.
                                type: boolean
                              useNTP:
                                description: Whether the guest uses the DHCP server's time servers.
                                type: boolean
                              useRoutes:
                                description: Whether the guest uses the routes from the DHCP server.
                                maxLength: 128
                                type: string
                            type: object
                          nameservers:
                            description: DNS servers.
                            items:
                              maxLength: 64
                              minLength: 1
                              type: string
                            maxItems: 128
                            type: array
                          networkName:
                            description: Name or inventory path of the network.
                            maxLength: 2048
                            minLength: 1
                            type: string
                          searchDomains:
                            description: DNS search domains.
                            items:
                              maxLength: 1024
                              minLength: 1
                              type: string
                            maxItems: 128
                            type: array
                        required:
                          - networkName
                        type: object
                      maxItems: 128
                      type: array
                      x-kubernetes-list-map-keys:
                        - networkName
                      x-kubernetes-list-type: map
                    networks:
                      description: Networks of the machines in this failure domain.
                      items:
                        maxLength: 2048
                        minLength: 1
                        type: string
                      maxItems: 128
                      type: array
                  required:
                    - datacenter
                  type: object
                zone:
                  description: The zone.
                  properties:
                    name:
                      description: Name of the tag.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    tagCategory:
                      description: Category of the tag.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    type:
                      description: Kind of inventory object that has the tag.
                      enum:
                        - Datacenter
                        - ComputeCluster
                        - HostGroup
                      type: string
                  required:
                    - name
                    - tagCategory
                    - type
                  type: object
              required:
                - region
                - topology
                - zone
              type: object
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
    - deprecated: true
      name: v1beta1
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
      served: true
      storage: false
