type: object
description: Holds confidential data, at most 1 MiB.
properties:
  apiVersion: {type: string}
  kind: {type: string}
  metadata: {type: object}
  type: {type: string, default: Opaque, description: Type of the data. Immutable.}
  immutable: {type: boolean, description: True forbids every later change of the data.}
  data:
    type: object
    description: Values in base64, by key.
    additionalProperties: {type: string, format: byte}
  stringData:
    type: object
    description: Values as text, by key; merged into data on writing and never read back.
    additionalProperties: {type: string}
