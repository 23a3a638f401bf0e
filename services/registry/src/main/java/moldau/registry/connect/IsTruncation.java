package moldau.registry.connect;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/// Holds for the record by which Debezium reports a `TRUNCATE`. `ExtractNewRecordState` drops that record, and none of
/// Apache's predicates can tell it from the others.
public final class IsTruncation<R extends ConnectRecord<R>> implements Predicate<R>, Versioned {
    private static final String OPERATION = "op";

    @Override
    public boolean test(R record) {
        return record.value() instanceof Struct change && change.schema().field(OPERATION) != null
                && "t".equals(change.get(OPERATION));
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
