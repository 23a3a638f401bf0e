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

/// Names of processors and stores. One number counts both, and is used up even where the program
/// gives a name: so names below do not change when one above is given.
final class Names {
    private final boolean asFirstRelease;
    private final FormerNames former;

    /// Generated names that outlive the program, by what they name.
    private final Map<String, List<String>> lasting = new TreeMap<>();

    private int next;
    private int formerNext;

    /// @param asFirstRelease whether names are those of Moldau's first release where Kafka's differ
    /// @param former is told where they do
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

    /// The name that was asked for, or a generated one. Here a number is taken only if it is
    /// needed.
    String store(Materialized<?, ?, ?> asked, String prefix) {
        return store(asked, prefix, asked.loggingEnabled());
    }

    String store(Materialized<?, ?, ?> asked, String prefix, boolean isLogged) {
        if (asked.storeName() != null) return asked.storeName();
        String name = store(prefix);
        generatedStore(name, isLogged);
        return name;
    }

    /// The name that was asked for, or a generated one. A number is taken in both cases.
    String processor(Named asked, String prefix) {
        return processor(asked.name(), prefix);
    }

    String processor(String asked, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked : generated;
    }

    /// What was asked for and a suffix, or a generated name. A number is taken in both cases.
    String suffixed(String asked, String suffix, String prefix) {
        String generated = processor(prefix);
        return asked != null ? asked + suffix : generated;
    }

    /// Kafka Streams leaves a number out before the store of some counts.
    void skipBeforeCount(Materialized<?, ?, ?> asked) {
        Objects.requireNonNull(asked, "materialized is null");
        if (asked.storeName() == null && !asFirstRelease) next++;
    }

    /// The first release took a number where Kafka Streams takes none.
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

    /// @throws TopologyException if a store or topic has a name that changes with the operations before it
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
