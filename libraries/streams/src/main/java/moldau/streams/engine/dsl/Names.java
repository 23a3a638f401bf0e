package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.topology.FormerNames;
import moldau.streams.errors.TopologyException;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;

/// Generates the names of processors and stores from one shared index. A processor consumes an index even if the
/// application names it, so that naming it does not change the generated names downstream.
final class Names {
    private final boolean asFirstRelease;
    private final FormerNames former;

    /// The generated names of persistent resources, by kind: stores, changelogs and repartition topics.
    private final Map<String, List<String>> lasting = new TreeMap<>();

    private int next;
    private int formerNext;

    /// @param asFirstRelease whether to generate the names of Moldau's first release where they differ from Kafka's
    /// @param former records the names that differ
    Names(boolean asFirstRelease, FormerNames former) {
        this.asFirstRelease = asFirstRelease;
        this.former = former;
    }

    /// A name that no other processor has.
    String processor(String prefix) {
        return prefix + number();
    }

    /// A name that no other store has.
    String store(String prefix) {
        return prefix + "STATE-STORE-" + number();
    }

    /// Returns the application's name for the store, or a generated one. Only a generated name consumes an index.
    String store(Materialized<?, ?, ?> asked, String prefix) {
        return store(asked, prefix, asked.loggingEnabled());
    }

    String store(Materialized<?, ?, ?> asked, String prefix, boolean isLogged) {
        if (asked.storeName() != null) return asked.storeName();
        String name = store(prefix);
        generatedStore(name, isLogged);
        return name;
    }

    /// Returns the application's name for the processor, or a generated one. Both consume an index.
    String processor(Named asked, String prefix) {
        return processor(asked.name(), prefix);
    }

    String processor(String asked, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked : generated;
    }

    /// Returns the application's name plus a suffix, or a generated name. Both consume an index.
    String suffixed(String asked, String suffix, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked + suffix : generated;
    }

    /// Skips an index, as Kafka Streams does before it generates the store name for `count(Materialized)`.
    void skipBeforeCount(Materialized<?, ?, ?> asked) {
        Objects.requireNonNull(asked, "materialized is null");
        if (asked.storeName() == null && !asFirstRelease) next++;
    }

    /// Accounts for an index that Moldau's first release consumed and Kafka Streams does not.
    void skipFormerly() {
        formerNext++;
        if (asFirstRelease) next++;
    }

    boolean areFormer() {
        return asFirstRelease;
    }

    FormerNames former() {
        return former;
    }

    /// Notes a store that the program did not name.
    void generatedStore(String name, boolean isLogged) {
        generated("stores", name);
        if (isLogged) generatedChangelog(name);
    }

    /// Notes the changelog of a store that the program did not name.
    void generatedChangelog(String store) {
        generated("changelogs", store + "-changelog");
    }

    /// Notes a repartition topic that the program did not name.
    void generatedTopic(String name) {
        generated("repartition topics", name);
    }

    private void generated(String kind, String name) {
        lasting.computeIfAbsent(kind, _ -> new ArrayList<>()).add(name);
    }

    /// @throws TopologyException if a store or topic has a generated name, which changes when the topology does
    void refuseGenerated() {
        if (lasting.isEmpty()) return;
        StringBuilder text = new StringBuilder(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG
                + " is set, but these names are generated:");
        lasting.forEach((kind, names) -> text.append("\n  ").append(kind).append(": ").append(String.join(", ",
                names)));
        throw new TopologyException(text + "\nName them by Materialized, Grouped, Repartitioned, Joined, StreamJoined"
                + " or Suppressed.");
    }

    private String number() {
        String digits = digits(next++);
        former.renumbered(digits, digits(formerNext++));
        return digits;
    }

    private static String digits(int number) {
        String digits = Integer.toString(number);
        return "0".repeat(10 - digits.length()) + digits;
    }
}
