type: object
description: Provides a scope for the names of objects.
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object}
  spec:
    type: object
    properties:
      finalizers:
        type: array
        description: A deleted namespace remains until all its finalizers are removed.
        items: {type: string}
  status:
    type: object
    properties:
      phase: {type: string, enum: [Active, Terminating], description: Lifecycle phase of the namespace.}
      conditions:
        type: array
        items: {type: object, x-kubernetes-preserve-unknown-fields: true}
