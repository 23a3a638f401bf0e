package org.apache.kafka.common.security.oauthbearer.internals.secured;

/// Only the name of Apache's interface. Confluent's serializers load all their providers of bearer tokens to find the
/// configured one, and the JVM needs this type to verify those for OAuth. See [ConfigurationUtils].
public interface HttpRequestFormatter {}
