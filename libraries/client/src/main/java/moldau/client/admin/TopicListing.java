package moldau.client.admin;

import moldau.client.common.Uuid;

/// A topic, as it is listed.
public record TopicListing(String name, Uuid topicId, boolean isInternal) {}
