apiVersion: v2
name: moldau
description: A Moldau cluster, which replaces Apache Kafka, with racks, TLS, users and safe rolling updates
type: application
# dist/pack sets both versions to that of the build.
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
keywords: [kafka, streaming, queue]
annotations:
  licenses: Apache-2.0
