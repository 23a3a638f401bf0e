package moldau.registry.rest;

import java.util.function.UnaryOperator;

/// A request of HTTP.
///
/// @param target path and query, encoded as they are sent
/// @param headers gives null for one that is not there
/// @param body empty for none
public record RestRequest(String method, String target, UnaryOperator<String> headers, String body) {}
