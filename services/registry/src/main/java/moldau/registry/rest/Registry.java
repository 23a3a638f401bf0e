package moldau.registry.rest;

/// Whoever answers the REST API: [LocalRegistry] in this process, or [RemoteRegistry] at an address.
@FunctionalInterface
public interface Registry {
    /// Blocks. What is refused, or cannot be had, is an answer too.
    RestResponse ask(RestRequest request);
}
