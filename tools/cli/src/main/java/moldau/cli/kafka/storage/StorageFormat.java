package moldau.cli.kafka.storage;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.cli.kafka.tool.Argparse;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.server.NodeStorage;
import moldau.state.cluster.Features;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.UserScramCredentialRecord;

/// `kafka-storage.sh format`: makes the directories of a node.
final class StorageFormat {
    private static final String USAGE = """
            kafka-storage format [-h] --config CONFIG --cluster-id CLUSTER_ID
                                 [--add-scram ADD_SCRAM] [--ignore-formatted]
                                 [--release-version RELEASE_VERSION]
                                 [--feature FEATURE] [--standalone |
                                 --no-initial-controllers |
                                 --initial-controllers INITIAL_CONTROLLERS]""";

    private StorageFormat() {}

    private static Grammar grammar() {
        return Argparse.grammar(USAGE)
                .value("-c,--config", "CONFIG", "the node's configuration file (server.properties)")
                .value("-t,--cluster-id", "CLUSTER_ID", "the id of the cluster")
                .value("-S,--add-scram", "ADD_SCRAM", "a SCRAM credential for the new cluster, such as"
                        + " SCRAM-SHA-256=[name=alice,password=secret]; can be repeated")
                .flag("-g,--ignore-formatted", "skip directories that are already formatted")
                .value("-r,--release-version", "RELEASE_VERSION", "use the feature levels of this Kafka release")
                .value("-f,--feature", "FEATURE", "a feature as name=level; can be repeated")
                .flag("-s,--standalone", "make this node the only voter of a new quorum")
                .flag("-N,--no-initial-controllers", "format a node that will join an existing quorum")
                .value("-I,--initial-controllers", "INITIAL_CONTROLLERS",
                        "the voters of a new quorum, as id@host:port:directory-id,...");
    }

    static int run(PrintStream out, List<String> words) {
        Arguments given = Argparse.read(out, grammar(), words, "--cluster-id", "--config");
        if (given == null) return Exit.OK;
        Argparse.exclude(given, "--standalone", "--no-initial-controllers", "--initial-controllers");
        String cluster = given.get("--cluster-id", "");
        if (cluster.isBlank()) throw given.grammar().misused(given.grammar().argument("--cluster-id") + ": is empty");
        NodeSettings settings = SettingsFile.ofNode(given.get("--config", ""));
        List<MetadataRecord> bootstrap = bootstrap(given, settings);
        Format.Quorum quorum = quorum(given, settings);
        try {
            print(out, new NodeStorage(settings).format(cluster, quorum, bootstrap, given.has("--ignore-formatted")),
                    bootstrap);
            return Exit.OK;
        } catch (DirectoryRefused refused) {
            throw Failure.of(Exit.FAILED, "M-2008 DIRECTORY_REFUSED", refused.getMessage());
        }
    }

    private static void print(PrintStream out, List<Format.Formatted> made, List<MetadataRecord> bootstrap) {
        if (made.isEmpty()) {
            out.println("All of the log directories are already formatted.");
            return;
        }
        short version = Format.level(bootstrap, Features.METADATA_VERSION);
        out.println("Bootstrap metadata: " + text(bootstrap, version));
        for (Format.Formatted each : made) {
            String kind = switch (each.kind()) {
                case DATA -> "data directory";
                case METADATA -> "metadata directory";
                case DYNAMIC -> "dynamic metadata directory";
                case DYNAMIC_VOTER -> "dynamic metadata voter directory";
            };
            out.println("Formatting " + kind + " " + each.dir() + " with metadata.version "
                    + Features.metadataName(version) + ".");
        }
    }

    private static Format.Quorum quorum(Arguments given, NodeSettings settings) {
        boolean isStatic = !settings.voters().isEmpty();
        if (given.has("--standalone") && !settings.isController()) {
            throw refused("M-2021 NO_CONTROLLER", "--standalone needs a node whose process.roles includes controller.");
        }
        if (isStatic && (given.has("--standalone") || given.has("--initial-controllers"))) {
            throw refused("M-2013 STATIC_VOTERS", "--standalone and --initial-controllers create a dynamic quorum, but"
                    + " controller.quorum.voters defines a static one. Replace that setting with"
                    + " controller.quorum.bootstrap.servers, or omit the option.");
        }
        if (given.has("--initial-controllers")) {
            String listener = settings.settings().get(BrokerSettings.CONTROLLER_LISTENER_NAMES).getFirst();
            return new Format.Quorum.Initial(InitialControllers.read(given.get("--initial-controllers", ""), listener));
        }
        if (given.has("--standalone")) return new NodeStorage(settings).standalone();
        if (isStatic) return Format.Quorum.None.FIXED;
        if (given.has("--no-initial-controllers") || !settings.isController()) {
            return Format.Quorum.None.ELSEWHERE;
        }
        throw refused("M-2013 NO_VOTERS", "This controller has no controller.quorum.voters, so it needs --standalone,"
                + " --initial-controllers or --no-initial-controllers.");
    }

    private static Failure refused(String code, String message) {
        return Failure.of(Exit.FAILED, code, message);
    }

    /// What the metadata log begins with.
    private static List<MetadataRecord> bootstrap(Arguments given, NodeSettings settings) {
        var levels = FormatLevels.read(given.get("--release-version", null), given.all("--feature"),
                settings.settings().get(BrokerSettings.UNSTABLE_FEATURE_VERSIONS_ENABLE));
        List<UserScramCredentialRecord> scrams =
                given.all("--add-scram").stream().map(ScramArgument::read).toList();
        List<MetadataRecord> records = levels.records(!settings.voters().isEmpty());
        if (!scrams.isEmpty() && levels.metadataVersion() < Features.METADATA_3_5_IV2) {
            throw refused("M-2014 UNKNOWN_VERSION", "SCRAM is only supported in metadata.version "
                    + Features.metadataName(Features.METADATA_3_5_IV2) + " or later.");
        }
        records.addAll(scrams);
        return records;
    }

    /// As Kafka's classes print themselves.
    private static String text(List<MetadataRecord> records, short version) {
        return records.stream().map(StorageFormat::text)
                .map(each -> "ApiMessageAndVersion(" + each + " at version 0)")
                .collect(Collectors.joining(", ", "BootstrapMetadata(records=[", "], metadataVersionLevel=" + version
                        + ", source=format command)"));
    }

    private static String text(MetadataRecord record) {
        return switch (record) {
            case FeatureLevelRecord it ->
                    "FeatureLevelRecord(name='" + it.name() + "', featureLevel=" + it.featureLevel() + ")";
            case UserScramCredentialRecord it -> "UserScramCredentialRecord(name='" + it.name() + "', mechanism="
                    + it.mechanism() + ", salt=" + Arrays.toString(it.salt()) + ", storedKey="
                    + Arrays.toString(it.storedKey()) + ", serverKey=" + Arrays.toString(it.serverKey())
                    + ", iterations=" + it.iterations() + ")";
            default -> throw new AssertionError(record);
        };
    }
}
