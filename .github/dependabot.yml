version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      libraries:
        update-types: [minor, patch]
    # The POMs say why these stay where they are. Apache Kafka's version is raised by hand, together with the protocol.
    ignore:
      - dependency-name: de.siegmar:fastcsv
      - dependency-name: org.rocksdb:rocksdbjni
      - dependency-name: com.dynatrace.hash4j:hash4j
      - dependency-name: com.networknt:json-schema-validator
      - dependency-name: org.apache.kafka:*
      - dependency-name: dev.moldau:*
      - dependency-name: software.amazon.awssdk:*
        versions: ['[2.61,2.62)']
  - package-ecosystem: npm
    directory: /site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ['*']
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
