package moldau.apply;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.wire.Errors;
import moldau.wire.inventory.StateKind;

/// A file that says what a cluster should have. It has passed all checks that need no cluster.
///
/// @param sections in the order of [StateKind], so ACLs are applied last
public record ClusterFile(String name, Ownership owned, List<FileSection> sections) {
    public static final String STANDARD_STREAM = "-";

    private record SectionFormat(String key, BiFunction<YamlValue, FileInputs, FileSection> reader,
            Function<TargetCluster, Object> exporter) {}

    private static final List<SectionFormat> FORMATS =
            Stream.of(StateKind.values()).map(ClusterFile::format).filter(Objects::nonNull).toList();

    /// @return null if files do not hold this kind
    private static SectionFormat format(StateKind kind) {
        return switch (kind) {
            case GROUP_SETTINGS -> new SectionFormat("groups", (it, _) -> new GroupSection(it), GroupSection::export);
            case TOPICS -> new SectionFormat("topics", (it, _) -> new TopicSection(it), TopicSection::export);
            case SCHEMAS -> new SectionFormat("schemas", SchemaSection::new, SchemaExport::of);
            case USERS -> new SectionFormat("users", UserSection::new, UserSection::export);
            case QUOTAS -> new SectionFormat("quotas", (it, _) -> new QuotaSection(it), QuotaSection::export);
            case ACLS -> new SectionFormat("acls", (it, _) -> new AclSection(it), AclSection::export);
            // These kinds of state are specific to one cluster's nodes or arise at runtime, so files omit them.
            case BROKER_DEFAULTS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, MIRRORS, NODES, GROUPS,
                    DELEGATION_TOKENS, DELETED_TOPICS, SESSIONS -> null;
        };
    }

    /// @throws Failure if the file cannot be read, or is wrong
    public static ClusterFile read(String path, InputStream standardInput, Map<String, String> variables) {
        boolean isInput = path.equals(STANDARD_STREAM);
        try (InputStream in = isInput ? standardInput : Files.newInputStream(Path.of(path))) {
            return parse(isInput ? "standard input" : path, FileInputs.yaml(in),
                    new FileInputs(Path.of(path), variables));
        } catch (NoSuchFileException e) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", FileInputs.reason(e));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", path + " cannot be read: " + FileInputs.reason(e));
        }
    }

    static ClusterFile parse(String name, String text, FileInputs inputs) {
        try {
            YamlValue root = YamlReader.read(text).withKeys(
                    Stream.concat(Stream.of(Ownership.KEY), FORMATS.stream().map(SectionFormat::key)).toList());
            Ownership owned = root.find(Ownership.KEY).map(Ownership::read).orElse(Ownership.EVERYTHING);
            // A heading with nothing under it counts as absent, so that it prunes nothing.
            List<FileSection> sections = FORMATS.stream().flatMap(format -> root.find(format.key).stream()
                    .filter(each -> !each.isBlank()).map(each -> format.reader.apply(each, inputs))).toList();
            sections.forEach(each -> each.checkOwnedBy(owned));
            return new ClusterFile(name, owned, sections);
        } catch (FileProblem e) {
            throw e.failure(name);
        }
    }

    public Set<String> topicNames() {
        for (FileSection each : sections) if (each instanceof TopicSection topics) return topics.names();
        return Set.of();
    }

    /// Returns the cluster's state as YAML. Clusters with the same state give identical text.
    public static String export(TargetCluster cluster) {
        var parts = new StringJoiner("\n");
        for (SectionFormat each : FORMATS) {
            try {
                cluster.unlessDenied("the file has no " + each.key, () -> each.exporter.apply(cluster))
                        .ifPresent(section -> parts.add(YamlWriter.write(Map.of(each.key, section))));
            } catch (Refused e) {
                if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
                cluster.warnings().accept("the file has no " + each.key + ", because the brokers cannot list them");
            }
        }
        return parts.toString();
    }
}
