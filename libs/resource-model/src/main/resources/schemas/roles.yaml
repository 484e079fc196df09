type: object
description: A set of permissions in one namespace. A RoleBinding grants them.
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object}
  rules:
    type: array
    description: A request is allowed if one rule matches it.
    maxItems: 200
    items:
      type: object
      required: [apiGroups, resources, verbs]
      properties:
        apiGroups:
          type: array
          description: API groups. The empty name is the core group, and * means all.
          minItems: 1
          items: {type: string, maxLength: 253}
        resources:
          type: array
          description: Plural names, such as machines, machinedeployments/scale or */scale. * means all.
          minItems: 1
          items: {type: string, minLength: 1, maxLength: 253}
        verbs:
          type: array
          description: Verbs, such as get, list, watch, create, update, patch and delete. * means all.
          minItems: 1
          items: {type: string, minLength: 1, maxLength: 253}
        resourceNames:
          type: array
          description: The names of the objects. Without names, the rule covers all objects.
          items: {type: string, minLength: 1, maxLength: 253}
