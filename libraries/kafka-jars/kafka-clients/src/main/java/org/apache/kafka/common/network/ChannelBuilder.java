package org.apache.kafka.common.network;

/// Only the name of Apache's interface, so that `ClientUtils.createChannelBuilder` links and can explain its refusal.
public interface ChannelBuilder {}
