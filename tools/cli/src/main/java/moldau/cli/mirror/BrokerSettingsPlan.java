package moldau.cli.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsResponse.Config;

/// The part of a [MirrorPlan] that names the settings of brokers in which applications would notice the move. It
/// compares the values in effect, so it also finds the defaults that have changed between releases.
record BrokerSettingsPlan(PlanFindings found) {
    private static final List<String> NOTICED = List.of(
            // These decide about the topics that applications create after the move.
            "auto.create.topics.enable", "delete.topic.enable", "num.partitions", "default.replication.factor",
            "min.insync.replicas", "unclean.leader.election.enable", "message.max.bytes", "compression.type",
            "log.cleanup.policy", "log.cleaner.enable", "log.cleaner.delete.retention.ms",
            "log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", "log.retention.bytes",
            "log.retention.hours", "log.retention.minutes", "log.retention.ms", "log.roll.hours", "log.roll.ms",
            "log.message.timestamp.type", "log.message.timestamp.before.max.ms", "log.message.timestamp.after.max.ms",
            "create.topic.policy.class.name", "alter.config.policy.class.name",
            // These limit groups and transactions.
            "group.min.session.timeout.ms", "group.max.session.timeout.ms", "group.max.size",
            "group.initial.rebalance.delay.ms", "offsets.retention.minutes", "offset.metadata.max.bytes",
            "transaction.max.timeout.ms", "transactional.id.expiration.ms", "producer.id.expiration.ms",
            "transaction.partition.verification.enable",
            // These decide who can connect, under which name, and with how much.
            "socket.request.max.bytes", "fetch.max.bytes", "connections.max.idle.ms", "connections.max.reauth.ms",
            "max.connections", "max.connections.per.ip", "max.connections.per.ip.overrides",
            "max.connection.creation.rate", "replica.selector.class", "sasl.enabled.mechanisms", "ssl.client.auth",
            "ssl.enabled.protocols", "ssl.cipher.suites", "ssl.principal.mapping.rules", "principal.builder.class",
            "sasl.kerberos.principal.to.local.rules", "super.users", "allow.everyone.if.no.acl.found",
            "quota.producer.default", "quota.consumer.default");
    /// The same for the newer kinds of groups, whose settings are many.
    private static final Pattern OF_GROUPS = Pattern.compile("group\\.(consumer|share|streams)\\..*");
    /// The settings that older releases have in place of ours.
    private static final Map<String, String> FORMERLY = Map.of(
            "log.message.timestamp.before.max.ms", "log.message.timestamp.difference.max.ms",
            "log.message.timestamp.after.max.ms", "log.message.timestamp.difference.max.ms",
            "producer.id.expiration.ms", "transactional.id.expiration.ms");
    private static final byte BUILT_IN = 5;

    /// @param source all settings of each broker, as has `target`
    void compare(Collection<List<Config>> source, Collection<List<Config>> target) {
        List<Map<String, Config>> here = target.stream().map(BrokerSettingsPlan::byName).toList();
        var differences = new TreeSet<String>();
        for (List<Config> each : source) {
            Map<String, Config> theirs = byName(each);
            FORMERLY.forEach((key, former) -> theirs.computeIfAbsent(key, _ -> theirs.get(former)));
            theirs.keySet().removeIf(key -> !NOTICED.contains(key) && !OF_GROUPS.matcher(key).matches());
            theirs.forEach((key, there) ->
                    here.forEach(ours -> difference(key, there, ours.get(key)).ifPresent(differences::add)));
        }
        differences.forEach(found::brokerSetting);
    }

    private static Map<String, Config> byName(List<Config> all) {
        var named = new HashMap<String, Config>();
        all.forEach(each -> named.put(each.name(), each));
        return named;
    }

    /// @param here null if this cluster has no such setting
    private static Optional<String> difference(String key, Config there, Config here) {
        boolean isSetHere = here != null && here.configSource() != BUILT_IN;
        if (there.isSensitive()) return Optional.of(key + " (the source hides its value)");
        boolean isUnused = there.configSource() == BUILT_IN && (here == null || there.value() == null && !isSetHere);
        if (isUnused || text(there).equals(text(here))) return Optional.empty();
        if (CarriedSettings.isSaferDefault(key, text(there), text(here))) return Optional.empty();
        return Optional.of(key + '=' + text(there) + " (" + text(here) + " here)");
    }

    private static String text(Config config) {
        if (config != null && config.isSensitive()) return "hidden";
        return config == null || config.value() == null || config.value().isBlank() ? "not set"
                : config.value().strip();
    }
}
