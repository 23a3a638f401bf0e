package moldau.registry.rest;

/// A schema registry's REST API: [LocalRegistry] in this process, or [RemoteRegistry] at a URL.
@FunctionalInterface
public interface Registry {
    /// Handles a request, and blocks. Failures are returned as error responses.
    RestResponse ask(RestRequest request);

    /// Whether this process answers by itself, from the cluster's topic of schemas.
    default boolean isLocal() {
        return false;
    }
}
