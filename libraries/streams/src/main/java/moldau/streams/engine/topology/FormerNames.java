package moldau.streams.engine.topology;

import java.io.File;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.common.config.ConfigException;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.errors.StreamsException;

/// The store and topic names of Moldau's first release, which differed from Kafka Streams' for a few operators. An
/// application from that release has its state under those names, and must not start with empty stores unless
/// configured to.
public final class FormerNames {
    private static final String SETTING = StreamsSettings.MOLDAU_GENERATED_NAMES.key();
    private static final String FORMER = "first-release";
    private static final String KAFKAS = "kafka";
    private static final Pattern NUMBER = Pattern.compile("(?<=-)[0-9]{10}(?![0-9])");

    private final Map<String, String> numbers = new HashMap<>();
    private final Map<String, String> renamed = new HashMap<>();
    private final Set<String> added = new HashSet<>();

    /// Whether the settings request the first release's names. The system property of the same name works too, and
    /// needs no code change.
    static boolean areRequested(Map<String, ?> settings) {
        return FORMER.equals(choice(settings));
    }

    private static String choice(Map<String, ?> settings) {
        Object choice = settings.get(SETTING) != null ? settings.get(SETTING) : System.getProperty(SETTING);
        if (choice == null) return null;
        String word = choice.toString().trim();
        if (word.equals(FORMER) || word.equals(KAFKAS)) return word;
        throw new ConfigException(SETTING, choice, "it is " + KAFKAS + " or " + FORMER);
    }

    /// Records that a generated name's index was different in the first release.
    public void renumbered(String digits, String before) {
        if (!digits.equals(before)) numbers.put(digits, before);
    }

    /// Records that a store or repartition topic had a different name in the first release, apart from its index.
    public void renamed(String name, String before) {
        renamed.put(name, before);
    }

    /// Records that a store did not exist in the first release.
    public void added(String store) {
        added.add(store);
    }

    /// Returns the first release's name for a store or topic, or null if it did not exist then.
    String of(String name) {
        if (added.contains(name)) return null;
        return NUMBER.matcher(renamed.getOrDefault(name, name))
                .replaceAll(digits -> numbers.getOrDefault(digits.group(), digits.group()));
    }

    /// @throws ConfigException if the former names are requested, but the topology was already built with different
    ///     ones
    void checkNotTooLate(TopologyDraft draft, StreamsConfig config) {
        boolean differ = Stream.concat(draft.stores().keySet().stream(), draft.repartitionTopics().keySet().stream())
                .anyMatch(name -> !name.equals(of(name)));
        if (differ && areRequested(config.originals())) {
            throw new ConfigException(SETTING, FORMER, "the topology was built without it, and has its names already."
                    + " Give the settings to new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings))), or"
                    + " start the program with -D" + SETTING + "=" + FORMER);
        }
    }

    /// @throws StreamsException if there is state under the former names, and none under those of today
    void checkNothingIsLeftBehind(TopologyDraft draft, StreamsConfig config, Collection<String> clusterTopics) {
        if (choice(config.originals()) != null) return;
        String prefix = config.getString(StreamsConfig.APPLICATION_ID_CONFIG) + "-";
        Set<String> today = new TreeSet<>(draft.stores().keySet());
        today.addAll(draft.repartitionTopics().keySet());
        Set<String> former = today.stream().map(this::of).filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
        if (former.equals(today)) return;

        Set<String> directories = storeDirectories(config);
        Predicate<String> isThere = name -> directories.contains(name) || clusterTopics.contains(prefix + name)
                || clusterTopics.contains(prefix + name + "-changelog");
        List<String> fresh = today.stream().filter(name -> !former.contains(name)).toList();
        if (fresh.stream().anyMatch(isThere)) return;
        // An added store orphans no state, but it would start empty while the existing stores have data.
        boolean hasAdded = added.stream().anyMatch(store -> draft.store(store).loggingEnabled());
        List<String> left = former.stream().filter(name -> hasAdded || !today.contains(name)).filter(isThere).toList();
        if (left.isEmpty()) return;
        throw new StreamsException("This application has state under names that Moldau's first release generated, "
                + left + ", and none under those of Kafka Streams, which it would use from now on: " + fresh
                + ". Nothing was changed. To go on with that state, start all instances with -D" + SETTING + "="
                + FORMER + ". To let these stores begin empty, set " + SETTING + "=" + KAFKAS + ".");
    }

    /// Names of the stores that this instance has on disk, in `<task>/<store>` or `<task>/rocksdb/<store>`.
    private static Set<String> storeDirectories(StreamsConfig config) {
        File application = new File(config.getString(StreamsConfig.STATE_DIR_CONFIG),
                config.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        return inside(application).flatMap(task -> Stream.concat(inside(task), inside(new File(task, "rocksdb"))))
                .map(File::getName).collect(Collectors.toSet());
    }

    private static Stream<File> inside(File directory) {
        File[] inside = directory.listFiles(File::isDirectory);
        return inside == null ? Stream.empty() : Stream.of(inside);
    }
}
