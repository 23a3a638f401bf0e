package moldau.broker.metadata;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.Printable;
import moldau.base.Utf8Text;
import moldau.log.SmallFile;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;

/// Refuses state that a later release has marked as essential, because a node that ignored it would do harm.
///
/// A mark is `<name>=<release> <remedy>`. It carries its remedy, since the release that refuses it cannot know one. The
/// cluster's marks are settings of a broker that cannot exist, and those of a log directory are the lines of a file.
/// Apache Kafka ignores both, whereas a finalized feature would lock it out. `docs/reference/extensions.md` says when a
/// release sets a mark.
public final class EssentialMarks {
    public static final ConfigResource RESOURCE = ConfigResource.broker(-8);
    public static final Path FILE = new Path("moldau-essential");
    /// The marks whose state this release handles. State up to 0.7.0 has none, because every release that reads marks
    /// knows that state.
    public static final Set<String> UNDERSTOOD = Set.of();

    private EssentialMarks() {}

    /// @param image must be up to date, because an older one can have a mark that has been removed since
    /// @throws NewerMetadata if the cluster has a mark that this release does not understand
    public static void check(ClusterImage image) {
        if (!image.config(RESOURCE).isEmpty()) check("this cluster", image.config(RESOURCE).toMap());
    }

    /// Blocks.
    ///
    /// @throws NewerMetadata if the log directory has a mark that this release does not understand
    public static void check(Disk disk) {
        String text = SmallFile.text(disk, FILE);
        if (text == null) return;
        var marks = new TreeMap<String, String>();
        Utf8Text.withoutMark(text).lines().filter(line -> !line.isBlank()).map(line -> line.split("=", 2))
                .forEach(parts -> marks.put(parts[0].strip(), parts.length > 1 ? parts[1] : ""));
        check(disk.dir() + "/" + FILE + " says that this log directory", marks);
    }

    private static void check(String holder, Map<String, String> marks) {
        var unknown = new StringBuilder();
        marks.forEach((name, value) -> {
            if (!UNDERSTOOD.contains(name)) unknown.append("\n  ").append(describe(name, value));
        });
        if (unknown.isEmpty()) return;
        throw new NewerMetadata(holder + " has essential state of a newer release, which this release could damage."
                + unknown + "\n  to do: start this node with the newer release. To downgrade, first follow each remedy"
                + " with that release.");
    }

    /// A mark counts even if its value cannot be read.
    private static String describe(String name, String value) {
        String[] fields = value.strip().split(" ", 2);
        return "'" + Printable.of(name) + "' needs " + (fields.length < 2
                ? "a newer release. Remedy: see that release's upgrade guide."
                : "Moldau " + Printable.of(fields[0]) + " or later. Remedy: " + Printable.of(fields[1]));
    }
}
