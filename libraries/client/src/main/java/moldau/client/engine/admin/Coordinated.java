package moldau.client.engine.admin;

import moldau.client.common.Node;

/// What a coordinator has said about a group or a transactional id, and which broker that was.
public record Coordinated<V>(Node coordinator, V value) {}
