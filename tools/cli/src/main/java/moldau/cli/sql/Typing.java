package moldau.cli.sql;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// How a query gives types to the fields. If the query does not bind, [TopicQuery] looks at the records more closely.
final class Typing {
    /// Up to 0.5.0, objects and lists are JSON, and the values of a field decide its type.
    ScriptRelease release;
    /// By topic, the fields that a schema declares as text, and that the query needs as times or numbers.
    final Map<String, Set<String>> inferred = new HashMap<>();
    /// The topics whose fields are inferred from a full scan, because the sample may lack a field that the query uses.
    final Set<String> surveyed = new HashSet<>();
    /// Whether a nested field that no record has is NULL, and not an error.
    boolean addsMissingFields;
    /// Whether the nested columns that the query does not name are JSON, because their fields take too much memory.
    boolean savesMemory;

    Typing(ScriptRelease release) {
        this.release = release;
    }

    Set<String> inferredIn(String topic) {
        return inferred.getOrDefault(topic, Set.of());
    }
}
