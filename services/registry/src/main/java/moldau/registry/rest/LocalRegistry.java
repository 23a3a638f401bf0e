package moldau.registry.rest;

import java.util.List;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.subject.RegistryError;
import moldau.registry.rule.SchemaCache;
import moldau.registry.store.SchemaStore;
import moldau.registry.store.Subjects;
import moldau.wire.Errors;

/// A cluster's schema registry, served in this process directly from `_schemas`. Thread-safe.
public final class LocalRegistry implements Registry {
    private static final RestRoutes ROUTES = new RestRoutes();

    static {
        SubjectsApi.answerOn(ROUTES);
        SubjectSettingsApi.answerOn(ROUTES);
        MetadataApi.answerOn(ROUTES);
        SnapshotApi.answerOn(ROUTES);
        ApicurioApi.answerOn(ROUTES);
    }

    private final SchemaStore store;
    private final SchemaCache cache;
    private final ShownFiles shown = new ShownFiles();

    public LocalRegistry(SchemaStore store) {
        this(store, new SchemaCache());
    }

    public LocalRegistry(SchemaStore store, SchemaCache cache) {
        this.cache = cache;
        this.store = store;
    }

    /// Lists the routes, each as in `GET subjects/*/versions`.
    public static List<String> routes() {
        return ROUTES.lines();
    }

    /// Handles a request with the permissions of the store's own Kafka client.
    @Override
    public RestResponse ask(RestRequest request) {
        return ask(request, new SubjectRights(null));
    }

    /// Returns the subjects as of the last request. Does not block.
    Subjects known() {
        return store.known();
    }

    /// Returns a view of this registry that authorizes each request by the ACLs of `caller`.
    ///
    /// @param user the caller's name; null without authentication
    public Registry as(Supplier<ClusterAdmin> caller, String user) {
        return request -> ask(request, new SubjectRights(caller, user, shown));
    }

    private RestResponse ask(RestRequest request, SubjectRights rights) {
        boolean isApicurio = ApicurioApi.isFor(request);
        RestResponse response;
        try {
            response = answer(request, rights);
        } catch (RegistryError | Refused | Unreachable | IllegalArgumentException e) {
            response = isApicurio ? ApicurioApi.refusal(explained(e)) : RestResponse.of(explained(e));
        }
        String accepted = String.valueOf(request.headers().apply("Accept"));
        boolean wantsPlain = isApicurio || accepted.contains(RestResponse.JSON) && !accepted.contains("schemaregistry");
        return wantsPlain && response.type().equals(RestResponse.CONFLUENT) ? response.as(RestResponse.JSON) : response;
    }

    private RestResponse answer(RestRequest request, SubjectRights rights) {
        var call = new RestCall(request, store, cache, rights);
        try {
            return ROUTES.answer(call);
        } catch (RegistryError e) {
            // If the subjects are stale, "not found" may be wrong, so report the failure to read the topic instead.
            throw e.status() == RegistryError.NO_PATH && call.unread() != null ? call.unread() : e;
        }
    }

    private static RegistryError explained(RuntimeException why) {
        return switch (why) {
            case RegistryError error -> error;
            case Unreachable e -> new RegistryError(RegistryError.TIMED_OUT, e.getMessage());
            case Refused e -> new RegistryError(code(e), e.getMessage());
            default -> new RegistryError(RegistryError.BAD_REQUEST, why.getMessage());
        };
    }

    private static int code(Refused refused) {
        return switch (refused.code()) {
            case Errors.SASL_AUTHENTICATION_FAILED -> RegistryError.NOT_LOGGED_IN;
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.CLUSTER_AUTHORIZATION_FAILED -> RegistryError.FORBIDDEN;
            case Errors.MESSAGE_TOO_LARGE -> RegistryError.TOO_LARGE;
            default -> RegistryError.STORE_FAILED;
        };
    }

    @Override
    public boolean isLocal() {
        return true;
    }
}
