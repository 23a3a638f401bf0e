package moldau.tables.place;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SessionCatalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.rest.RESTSessionCatalog;

/// Tables in one namespace of an Iceberg REST catalog. The catalog compares a commit's base, and chooses the folders.
public final class CatalogPlace implements TablePlace {
    private final SessionCatalog.SessionContext session = SessionCatalog.SessionContext.createEmpty();
    private final HandedOutKeys keys = new HandedOutKeys();
    private final Namespace namespace;
    private final CatalogAccess access;
    private final CatalogClient client;

    /// Logs in to the catalog.
    ///
    /// @param namespace whose levels are separated by dots
    public CatalogPlace(String namespace, CatalogAccess access) {
        this.namespace = Namespace.of(namespace.split("\\."));
        this.access = access;
        this.client = new CatalogClient(access);
    }

    @Override
    public void prepareForWriting() {
        if (hasNamespace()) return;
        if (client.settings().needsLocations()) {
            throw new IllegalArgumentException("Glue has no database " + namespace + ". Create it with a location in"
                    + " S3, or name another one with --namespace");
        }
        try {
            client.call(catalog -> {
                // The library looks for a null key, which Map.of() refuses.
                catalog.createNamespace(session, namespace, new HashMap<>());
                return null;
            });
        } catch (RuntimeException e) {
            // Catalogs report in several ways that another writer was first.
            if (!hasNamespace()) throw e;
        }
    }

    private boolean hasNamespace() {
        return client.call(catalog -> catalog.namespaceExists(session, namespace));
    }

    @Override
    public List<String> names() {
        if (!hasNamespace()) return List.of();
        return client.call(catalog -> catalog.listTables(session, namespace)).stream().map(TableIdentifier::name)
                .sorted().toList();
    }

    @Override
    public TableVersion load(String name) {
        TableOperations loaded;
        try {
            loaded = client.call(catalog -> load(catalog, name));
        } catch (NoSuchTableException | NoSuchNamespaceException _) {
            return null;
        }
        return new TableVersion(loaded.current(), TableBucket.ifManaged(folder(name, loaded))) {
            @Override
            public void commit(TableDraft draft) {
                CatalogPlace.this.commit(name, metadata(), draft.metadata());
            }
        };
    }

    private TableOperations load(RESTSessionCatalog catalog, String name) {
        TableIdentifier table = TableIdentifier.of(namespace, name);
        // For a table that has not changed, the library's cache would give the token and the keys of an earlier load.
        catalog.invalidateTable(session, table);
        return ((HasTableOperations) catalog.loadTable(session, table)).operations();
    }

    private TableFolder folder(String name, TableOperations loaded) {
        String location = loaded.current().location();
        String data = TableFolder.plain(location) + "/data";
        var grant = (TableGrant) loaded.io();
        if (!client.settings().usesHandedOutKeys() || grant.keyFor(data).isEmpty()) return access.open(location);
        keys.put(location, grant, () -> (TableGrant) client.call(catalog -> load(catalog, name)).io());
        return access.open(location, grant.configFor(data), keys);
    }

    /// The login of the round's load may be over by now, so another load gives the way to the catalog. What the catalog
    /// compares still comes from `base`.
    private void commit(String name, TableMetadata base, TableMetadata next) {
        client.call(catalog -> {
            load(catalog, name).commit(base, next);
            return null;
        });
    }

    @Override
    public void create(String name, Schema schema, Map<String, String> properties) {
        String location = client.settings().needsLocations() ? folderOfNamespace() + "/" + name : null;
        try {
            client.call(catalog -> catalog.buildTable(session, TableIdentifier.of(namespace, name), schema)
                    .withLocation(location).withProperties(properties).create());
        } catch (AlreadyExistsException _) {
            // The other writer's table is as good.
        }
    }

    private String folderOfNamespace() {
        String location = client.call(catalog -> catalog.loadNamespaceMetadata(session, namespace)).get("location");
        if (location != null && !location.isBlank()) return TableFolder.plain(location);
        throw new IllegalArgumentException("Glue's database " + namespace + " has no location for a new table. Give"
                + " it one in S3");
    }

    @Override
    public boolean isWaiting() {
        return access.isWaiting();
    }

    @Override
    public void close() {
        client.close();
    }
}
