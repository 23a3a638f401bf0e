package moldau.streams;

import java.util.Objects;
import moldau.streams.state.QueryableStoreType;

/// The name and type of a store to query, and whether stale results are acceptable.
public class StoreQueryParameters<T> {
    private final Integer partition;
    private final boolean staleStores;
    private final String storeName;
    private final QueryableStoreType<T> queryableStoreType;

    private StoreQueryParameters(String storeName, QueryableStoreType<T> queryableStoreType,
            Integer partition, boolean staleStores) {
        this.storeName = storeName;
        this.queryableStoreType = queryableStoreType;
        this.partition = partition;
        this.staleStores = staleStores;
    }

    public static <T> StoreQueryParameters<T> fromNameAndType(
            String storeName, QueryableStoreType<T> queryableStoreType) {
        return new StoreQueryParameters<>(storeName, queryableStoreType, null, false);
    }

    /// Reads only this partition. Null reads all partitions on this instance.
    public StoreQueryParameters<T> withPartition(Integer partition) {
        return new StoreQueryParameters<>(storeName, queryableStoreType, partition, staleStores);
    }

    /// Also reads standby replicas and stores that are being restored, whose contents may be out of date.
    public StoreQueryParameters<T> enableStaleStores() {
        return new StoreQueryParameters<>(storeName, queryableStoreType, partition, true);
    }

    public String storeName() {
        return storeName;
    }

    public QueryableStoreType<T> queryableStoreType() {
        return queryableStoreType;
    }

    public Integer partition() {
        return partition;
    }

    public boolean staleStoresEnabled() {
        return staleStores;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoreQueryParameters<?> that && staleStores == that.staleStores
                && Objects.equals(partition, that.partition) && storeName.equals(that.storeName)
                && queryableStoreType.equals(that.queryableStoreType);
    }

    @Override
    public int hashCode() {
        return Objects.hash(partition, staleStores, storeName, queryableStoreType);
    }

    @Override
    public String toString() {
        return "StoreQueryParameters {partition=" + partition + ", staleStores=" + staleStores
                + ", storeName=" + storeName + ", queryableStoreType=" + queryableStoreType + "}";
    }
}
