package moldau.client.admin;

import moldau.client.common.Uuid;

/// A topic in a list.
public record TopicListing(String name, Uuid topicId, boolean isInternal) {}
