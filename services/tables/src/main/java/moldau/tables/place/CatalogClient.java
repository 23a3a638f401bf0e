package moldau.tables.place;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import moldau.base.objectstore.AccessKey;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.exceptions.NotAuthorizedException;
import org.apache.iceberg.exceptions.RESTException;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.apache.iceberg.rest.RESTUtil;

/// Keeps a client of Iceberg's library logged in to a catalog.
///
/// The library renews a token shortly before it expires, but gives up for good when that fails, and does not notice
/// that a catalog has forgotten its tokens. So a client is replaced when the catalog refuses it, and also when the
/// key that signs its requests has changed.
final class CatalogClient implements AutoCloseable {
    private final CatalogAccess access;
    private CatalogSettings settings;
    /// What the client was made with: the settings and the key.
    private Map<String, String> properties;
    private RESTSessionCatalog client;

    CatalogClient(CatalogAccess access) {
        this.access = access;
        logIn(access.settings());
    }

    synchronized CatalogSettings settings() {
        return settings;
    }

    /// Makes requests, and makes them once more with a new login if the catalog has refused the old one. Nothing
    /// that `requests` returns may be used for a later request, because its client may be closed by then.
    synchronized <T> T call(Function<RESTSessionCatalog, T> requests) {
        if (!withKey(settings).equals(properties)) logIn(settings);
        try {
            return requests.apply(client);
        } catch (RESTException e) {
            if (!mayBeExpiry(e)) throw e;
            CatalogSettings now = access.settings();
            // A fixed token is older than the one for which the client may have exchanged it.
            if (!now.canLogIn() && withKey(now).equals(properties)) throw e;
            logIn(now);
            return requests.apply(client);
        }
    }

    /// The specification has the statuses 401 and 419 for an expired token, and gateways use 403.
    private static boolean mayBeExpiry(RESTException failure) {
        return failure instanceof NotAuthorizedException || failure instanceof ForbiddenException
                || String.valueOf(failure.getMessage()).contains("(code: 419,");
    }

    /// The old client stays if this fails.
    private void logIn(CatalogSettings next) {
        Map<String, String> nextProperties = withKey(next);
        var nextClient = new RESTSessionCatalog(
                all -> HTTPClient.builder(all).uri(all.get(CatalogProperties.URI))
                        .withHeaders(RESTUtil.configHeaders(all)).build(),
                (_, all) -> new TableGrant(all));
        try {
            nextClient.initialize("moldau", nextProperties);
        } catch (RuntimeException e) {
            close(nextClient);
            throw e;
        }
        RESTSessionCatalog old = client;
        client = nextClient;
        settings = next;
        properties = nextProperties;
        if (old != null) close(old);
    }

    /// Without a key, the library would try one source of credentials after another, and anew for each load.
    private Map<String, String> withKey(CatalogSettings given) {
        var all = new HashMap<>(given.all());
        if (!given.signsWithKeysOfBuckets()) return all;
        AccessKey key = access.ownKey();
        all.put("rest.access-key-id", key.id());
        all.put("rest.secret-access-key", key.secret().reveal());
        if (key.token() != null) all.put("rest.session-token", key.token().reveal());
        return all;
    }

    @Override
    public synchronized void close() {
        close(client);
    }

    private static void close(RESTSessionCatalog client) {
        try {
            client.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
