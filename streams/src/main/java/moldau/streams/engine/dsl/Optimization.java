package moldau.streams.engine.dsl;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Properties;
import java.util.Set;
import moldau.client.common.config.ConfigException;

/// What `topology.optimization` may ask for. Turning one on or off changes topics, so that running
/// instances cannot be replaced one by one.
enum Optimization {
    /// Tables restore from the topic that they read, and have no changelog.
    REUSE_SOURCE_TOPICS("reuse.ktable.source.topics"),
    /// One repartition below each change of keys.
    MERGE_REPARTITIONS("merge.repartition.topics"),
    /// A stream joined with itself keeps its records once.
    SELF_JOINS("single.store.self.join");

    private static final String SETTING = "topology.optimization";

    private final String text;

    Optimization(String text) {
        this.text = text;
    }

    /// @param properties null for none
    static Set<Optimization> of(Properties properties) {
        Object value = properties == null ? null : properties.get(SETTING);
        if (value == null) {
            return Set.of();
        }
        String asked = value.toString().trim();
        if (asked.equals("none")) {
            return Set.of();
        }
        if (asked.equals("all")) {
            return EnumSet.allOf(Optimization.class);
        }
        Set<Optimization> found = EnumSet.noneOf(Optimization.class);
        for (String text : asked.split(",")) {
            found.add(Arrays.stream(values()).filter(each -> each.text.equals(text.trim()))
                    .findFirst().orElseThrow(() -> new ConfigException(SETTING, value,
                            "\"" + text.trim() + "\" is none of them: all, none, or a list of"
                                    + " reuse.ktable.source.topics, merge.repartition.topics,"
                                    + " single.store.self.join")));
        }
        return found;
    }
}
