package moldau.tables.place;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.StoreFault;

/// The keys that a catalog has handed out for the files of each table.
///
/// Each load of a table brings new ones, and a round that outlasts them loads the table again. Iceberg's
/// `VendedCredentialsProvider` needs an endpoint for credentials, which is optional, and a login of its own.
final class HandedOutKeys implements AccessKey.Lender {
    /// By the table's location.
    private final Map<String, OfTable> tables = new ConcurrentHashMap<>();

    /// Notes what a load has brought.
    ///
    /// @param renewal loads the table again
    void put(String tableLocation, TableGrant grant, Supplier<TableGrant> renewal) {
        tables.put(TableFolder.plain(tableLocation), new OfTable(grant, renewal));
    }

    @Override
    public AccessKey keyFor(String location) {
        return tableOf(location).keyFor(location);
    }

    @Override
    public void hasExpired(String location) {
        tableOf(location).hasExpired();
    }

    private OfTable tableOf(String location) {
        for (String folder = location; folder.contains("/"); folder = folder.substring(0, folder.lastIndexOf('/'))) {
            if (tables.get(folder) instanceof OfTable table) return table;
        }
        throw noKey(location);
    }

    private static StoreFault noKey(String location) {
        return new StoreFault("the catalog has handed out no credentials for " + location, null);
    }

    private static final class OfTable {
        private final Supplier<TableGrant> renewal;
        /// Null if the store has refused it.
        private TableGrant grant;

        OfTable(TableGrant grant, Supplier<TableGrant> renewal) {
            this.grant = grant;
            this.renewal = renewal;
        }

        synchronized AccessKey keyFor(String location) {
            if (grant == null || grant.isAgedFor(location, System.currentTimeMillis())) renew(location);
            return grant.keyFor(location).orElseThrow(() -> noKey(location));
        }

        private void renew(String location) {
            try {
                grant = renewal.get();
            } catch (RuntimeException e) {
                throw new StoreFault("cannot get new credentials for " + location + " from the catalog: "
                        + e.getMessage(), e);
            }
        }

        synchronized void hasExpired() {
            grant = null;
        }
    }
}
