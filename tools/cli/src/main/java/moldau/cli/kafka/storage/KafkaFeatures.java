package moldau.cli.kafka.storage;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.kafka.tool.Argparse;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.KeyedResults;
import moldau.state.cluster.Features;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.UpdateFeaturesRequest;

/// `kafka-features.sh`: what brokers could do, and what the cluster has agreed to do.
public final class KafkaFeatures {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;

    private static final List<String> VERBS = List.of(
            "describe", "upgrade", "downgrade", "disable", "version-mapping", "feature-dependencies");

    private KafkaFeatures() {}

    public static int run(Terminal terminal, List<String> words) {
        var parts = Argparse.Parts.of(words);
        Arguments where = Argparse.read(terminal.out(), where(), parts.before());
        if (where == null) return Exit.OK;
        String verb = parts.verb();
        if (!VERBS.contains(verb)) throw Argparse.notAmong(where.grammar(), verb, VERBS);
        String[] required = verb.equals("feature-dependencies") ? new String[] {"--feature"} : new String[0];
        Arguments given = Argparse.read(terminal.out(), grammar(verb), parts.after(), required);
        if (given == null) return Exit.OK;
        Argparse.exclude(where, "--bootstrap-server", "--bootstrap-controller");
        if (verb.equals("version-mapping")) {
            return FeatureTables.mapping(terminal.out(), given.get("--release-version", null));
        }
        if (verb.equals("feature-dependencies")) {
            return FeatureTables.dependencies(terminal.out(), given.all("--feature"));
        }
        if (!where.has("--bootstrap-server") && !where.has("--bootstrap-controller")) {
            throw where.grammar().misused("Give --bootstrap-server or --bootstrap-controller.");
        }
        try (ClusterClients cluster = Tool.openEither(terminal, where)) {
            return switch (verb) {
                case "describe" -> describe(terminal.out(), cluster);
                case "upgrade" -> update(terminal.out(), given, verb, cluster, UPGRADE);
                default -> update(terminal.out(), given, verb, cluster, downgrade(given));
            };
        } catch (Refused | Unreachable e) {
            throw Failure.of(Exit.FAILED, "", Tool.words(e));
        }
    }

    private static Grammar brief(String usage) {
        return new Grammar("kafka-features " + usage, Grammar.Voice.ARGPARSE_BRIEF)
                .withHelp();
    }

    private static Grammar where() {
        return brief("[-h] [--command-config COMMAND_CONFIG] [--bootstrap-server BOOTSTRAP_SERVER |"
                + " --bootstrap-controller BOOTSTRAP_CONTROLLER] {" + String.join(",", VERBS) + "} ...")
                .connection("--bootstrap-server", "BOOTSTRAP_SERVER", "the brokers to connect to, as host:port,...")
                .connection("--bootstrap-controller", "BOOTSTRAP_CONTROLLER",
                        "connect to these controllers instead of brokers")
                .connection("--command-config", "COMMAND_CONFIG",
                        "a properties file with client settings, such as TLS and SASL");
    }

    private static Grammar grammar(String verb) {
        Grammar grammar = brief(verb + " ...");
        return switch (verb) {
            case "describe" -> grammar.value("--node-id", "NODE_ID", "accepted for compatibility, and ignored");
            case "version-mapping" -> grammar.value("--release-version", "RELEASE_VERSION",
                    "the Kafka release, such as 4.0");
            case "feature-dependencies" -> grammar.value("--feature", "FEATURE",
                    "a feature as name=level; can be repeated");
            case "disable" -> change(grammar.value("--feature", "FEATURE", "the name to act on; can be repeated"),
                    verb);
            default -> change(grammar.value("--feature", "FEATURE", "a feature as name=level; can be repeated")
                    .value("--release-version", "RELEASE_VERSION",
                            "set all features to their levels in this Kafka release")
                    .value("--metadata", "METADATA",
                            "set metadata.version to this release; deprecated, use --release-version"),
                    verb);
        };
    }

    private static Grammar change(Grammar grammar, String verb) {
        grammar.flag("--dry-run", "validate the change without applying it");
        return verb.equals("upgrade") ? grammar : grammar.flag("--unsafe", "downgrade even if metadata is lost");
    }

    private static byte downgrade(Arguments given) {
        return given.has("--unsafe") ? UNSAFE_DOWNGRADE : SAFE_DOWNGRADE;
    }

    private static int describe(PrintStream out, ClusterClients cluster) {
        ApiVersionsResponse features = cluster.admin().nodes().featuresRequest().await();
        var levels = new TreeMap<String, Short>();
        for (var each : features.finalizedFeatures()) levels.put(each.name(), each.maxVersionLevel());
        var sorted = new ArrayList<>(features.supportedFeatures());
        sorted.sort((a, b) -> a.name().compareTo(b.name()));
        for (var each : sorted) {
            out.printf("Feature: %-41s SupportedMinVersion: %-16s SupportedMaxVersion: %-16s"
                    + " FinalizedVersionLevel: %-16s Epoch: %s%n", each.name(), level(each.name(), each.minVersion()),
                    level(each.name(), each.maxVersion()),
                            level(each.name(), levels.getOrDefault(each.name(), (short) 0)),
                    features.finalizedFeaturesEpoch() < 0 ? "-" : features.finalizedFeaturesEpoch());
        }
        return Exit.OK;
    }

    private static String level(String feature, short level) {
        return feature.equals("metadata.version") ? Features.metadataName(level) : Short.toString(level);
    }

    /// All at once, or none.
    private static int update(PrintStream out, Arguments given, String verb, ClusterClients cluster, byte how) {
        boolean isDry = given.has("--dry-run");
        SortedMap<String, Short> wanted = wanted(out, given, verb);
        var updates = new ArrayList<UpdateFeaturesRequest.FeatureUpdate>();
        wanted.forEach((name, level) -> {
            if (how == UPGRADE && level < 1) {
                throw Failure.usage("The upgradeType flag should be set to SAFE_DOWNGRADE or UNSAFE_DOWNGRADE when the"
                        + " provided maxVersionLevel:" + level + " is < 1.");
            }
            updates.add(UpdateFeaturesRequest.FeatureUpdate.DEFAULT.withFeature(name).withMaxVersionLevel(level)
                    .withUpgradeType(how));
        });
        var results = cluster.admin().nodes().updateFeatures(updates, isDry).await();
        int failed = 0;
        for (var each : wanted.entrySet()) {
            String name = each.getKey();
            String to = verb.equals("disable") ? "" : " to " + each.getValue();
            String why = why(results, name);
            if (why == null) {
                out.println(name + (isDry ? " can be " : " was ") + verb + "d" + to + ".");
            } else {
                failed++;
                out.println((isDry ? "Can not " : "Could not ") + verb + " " + name + to + ". " + why);
            }
        }
        if (failed == 0) return Exit.OK;
        throw Failure.of(Exit.FAILED, "", failed + " out of " + wanted.size() + " operation(s) failed.");
    }

    /// What is wrong with the update of a feature, or with all of them.
    ///
    /// @return null if nothing is
    private static String why(KeyedResults<String, Void> results, String feature) {
        try {
            results.get(feature);
            return null;
        } catch (Refused refused) {
            return refused.words();
        }
    }

    private static SortedMap<String, Short> wanted(PrintStream out, Arguments given, String verb) {
        var wanted = new TreeMap<String, Short>();
        if (verb.equals("disable")) {
            for (String each : given.all("--feature")) wanted.put(each, (short) 0);
        } else if (given.has("--release-version")) {
            if (given.has("--metadata") || given.has("--feature")) {
                throw Failure.usage("--release-version cannot be used with --feature or --metadata.");
            }
            wanted.putAll(FeatureTables.levels(FormatLevels.version(given.get("--release-version", ""), true)));
            // An upgrade leaves alone what the release does not have.
            if (verb.equals("upgrade")) wanted.values().removeIf(level -> level == 0);
        } else {
            if (given.has("--metadata")) {
                out.println(" `metadata` flag is deprecated and may be removed in a future release.");
                wanted.put(Features.METADATA_VERSION, FormatLevels.version(given.get("--metadata", ""), true));
            }
            FormatLevels.parse(given.all("--feature")).forEach((name, level) -> {
                if (wanted.put(name, level) == null) return;
                throw Failure.usage("Feature " + name + " was specified more than once.");
            });
        }
        if (wanted.isEmpty()) throw Failure.usage("Name at least one feature to " + verb);
        return wanted;
    }
}
