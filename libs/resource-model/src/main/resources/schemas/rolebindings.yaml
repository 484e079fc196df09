type: object
description: Grants the permissions of a role in its own namespace.
required: [roleRef]
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object}
  roleRef:
    type: object
    description: The role. It cannot change.
    required: [kind, name]
    properties:
      apiGroup: {type: string, description: Always rbac.authorization.k8s.io.}
      kind: {type: string, enum: [Role, ClusterRole], description: The kind of the role.}
      name: {type: string, minLength: 1, maxLength: 253, description: 'A Role of the namespace, or the ClusterRole view, edit or admin.'}
  subjects:
    type: array
    description: The subjects that receive the permissions.
    maxItems: 500
    items:
      type: object
      required: [kind, name]
      properties:
        apiGroup: {type: string, description: 'Empty for a ServiceAccount, else rbac.authorization.k8s.io.'}
        kind: {type: string, enum: [ServiceAccount, User, Group], description: The kind of the subject.}
        name: {type: string, minLength: 1, maxLength: 512, description: The name of the subject.}
        namespace: {type: string, description: The namespace of a ServiceAccount. The default is that of the binding.}
