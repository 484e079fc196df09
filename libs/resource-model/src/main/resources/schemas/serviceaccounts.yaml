type: object
description: The identity of a program. Its token subresource issues tokens, which become invalid when the ServiceAccount is deleted.
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object}
  automountServiceAccountToken: {type: boolean, description: 'Has no effect, since the management plane runs no Pods.'}
  imagePullSecrets:
    type: array
    description: Has no effect, since the management plane runs no Pods.
    items:
      type: object
      properties:
        name: {type: string, description: The name of a Secret.}
  secrets:
    type: array
    description: Has no effect, since the management plane runs no Pods.
    items:
      type: object
      properties:
        name: {type: string, description: The name of a Secret.}
