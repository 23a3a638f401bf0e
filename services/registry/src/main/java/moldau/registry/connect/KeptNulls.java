package moldau.registry.connect;

import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/// Keeps a column that is NULL from becoming the column's default. It is on the worker's class path, and the command
/// redirects a few calls of the worker to it.
public final class KeptNulls {
    /// Apache's `JsonConverter`, most of its transforms and those of Debezium have this setting, and default to true.
    static final String REPLACE = "replace.null.with.default";
    private static final Pattern OF_RECORDS = Pattern.compile("((key|value)\\.converter|transforms\\..+)\\.");

    private KeptNulls() {}

    /// Returns the settings for one of a connector's plug-ins.
    public static Map<String, Object> originalsWithPrefix(AbstractConfig config, String prefix) {
        Map<String, Object> settings = config.originalsWithPrefix(prefix);
        if (OF_RECORDS.matcher(prefix).matches()) settings.putIfAbsent(REPLACE, "false");
        return settings;
    }

    /// Returns a field's value. Only a required field has its default in the place of null.
    public static Object get(Struct struct, Field field) {
        return field.schema().isOptional() ? struct.getWithoutDefault(field.name()) : struct.get(field);
    }
}
