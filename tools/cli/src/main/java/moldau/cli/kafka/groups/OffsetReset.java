package moldau.cli.kafka.groups;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.KeyedResults;
import moldau.status.OffsetPlan;
import moldau.status.OffsetPlan.Target;
import moldau.wire.Errors;

/// `--reset-offsets` of `kafka-consumer-groups.sh`, `kafka-share-groups.sh` and `kafka-streams-groups.sh`:
/// what offsets groups are to have, and giving them those.
final class OffsetReset {
    /// As Kafka's tool counts them up.
    private static final List<String> SCENARIOS = List.of("--to-offset", "--to-datetime", "--by-duration",
            "--to-earliest", "--to-latest", "--to-current", "--shift-by", "--from-file");
    /// A time is in UTC unless it ends in a zone such as `+02`, `+0200` or `+02:00`.
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME).parseLenient().optionalStart().appendOffset("+HH", "Z")
            .optionalEnd().parseDefaulting(ChronoField.OFFSET_SECONDS, 0).toFormatter();

    private final Arguments given;
    private final ClusterAdmin admin;
    private final Kind kind;

    /// Of groups, with the options by which their tool names some topics, and all.
    enum Kind {
        CONSUMER("--topic", "--all-topics"),
        SHARE("--topic", "--all-topics"),
        STREAMS("--input-topic", "--all-input-topics");

        private final String some;
        private final String all;

        Kind(String some, String all) {
            this.some = some;
            this.all = all;
        }
    }

    OffsetReset(Arguments given, ClusterAdmin admin, Kind kind) {
        this.kind = kind;
        this.given = given;
        this.admin = admin;
    }

    /// Adds those that say where to.
    static Grammar options(Grammar grammar) {
        return grammar
                .flag("--dry-run", "show what would be done, and change nothing")
                .flag("--execute", "apply the new offsets").flag("--export", "print the new offsets as CSV")
                .flag("--to-earliest", "reset to the earliest offset").flag("--to-latest", "reset to the latest offset")
                .flag("--to-current", "reset to the currently committed offset")
                .value("--to-offset", "offset", "reset to this offset")
                .value("--shift-by", "count", "move the offsets by this number, which can be negative")
                .value("--to-datetime", "time",
                        "2026-11-01T00:00:00.000")
                .value("--by-duration", "duration", "reset to this long before now, such as P1DT2H")
                .value("--from-file", "file", "reset to the offsets in a CSV file of topic,partition,offset");
    }

    /// Which options go together.
    static void check(Terminal terminal, Arguments given, Kind kind) {
        if (given.has("--dry-run") && given.has("--execute")) {
            throw given.grammar().misused("--execute and --dry-run cannot be used together.");
        }
        KafkaConsumerGroups.needsGroup(given, "--reset-offsets");
        for (String each : SCENARIOS) {
            Tool.conflicts(given, each, SCENARIOS.stream().filter(other -> !other.equals(each)).toArray(String[]::new));
        }
        if (SCENARIOS.stream().noneMatch(given::has)) {
            throw given.grammar().misused("--reset-offsets needs one of these options: "
                    + SCENARIOS.stream().map(Tool::label).toList());
        }
        if (!given.has("--from-file") && !given.has(kind.some) && !given.has(kind.all)) {
            throw given.grammar().misused("--reset-offsets needs " + kind.all + " or " + kind.some + ".");
        }
        if (!given.has("--dry-run") && !given.has("--execute")) {
            terminal.err().println("WARN: nothing is changed without --execute; add --dry-run to hide this warning");
        }
    }

    /// Shows, and with `--execute` sets.
    ///
    /// @return the groups that have no members
    Set<String> run(Terminal terminal, List<String> names) {
        Map<String, String> active = activeStates(names);
        Map<String, OffsetPlan> plans = OffsetPlan.ofAll(
                admin, names.stream().filter(each -> !active.containsKey(each)).toList(), kind == Kind.SHARE);
        OffsetPlan.moveAll(admin, moves(plans, names.size() > 1));
        Map<String, SortedMap<TopicPartition, Long>> then = new TreeMap<>();
        for (String name : names) {
            if (active.containsKey(name)) {
                terminal.out().println("\nError: Assignments can only be reset if the group '" + name
                        + "' is inactive, but the current state is " + active.get(name) + ".");
                continue;
            }
            warnOfEmptyPartitions(terminal, plans.get(name));
            then.put(name, plans.get(name).planned());
        }
        if (given.has("--execute")) OffsetPlan.applyAll(admin, plans.values());
        if (given.has("--export")) export(terminal, then);
        else table(terminal, then);
        return then.keySet();
    }

    private void export(Terminal terminal, Map<String, SortedMap<TopicPartition, Long>> then) {
        boolean isOfOne = given.all("--group").size() == 1;
        then.forEach((name, offsets) -> offsets.forEach((each, offset) -> terminal.out().println(
                (isOfOne ? "" : name + ",") + each.topic() + "," + each.partition() + "," + offset)));
        terminal.out().println();
    }

    private void table(Terminal terminal, Map<String, SortedMap<TopicPartition, Long>> then) {
        int group = 15;
        int topic = 15;
        for (var each : then.entrySet()) {
            if (!each.getValue().isEmpty()) group = Math.max(group, each.getKey().length());
            for (TopicPartition one : each.getValue().keySet()) topic = Math.max(topic, one.topic().length());
        }
        String format = kind == Kind.STREAMS ? "%-30s %-30s %-10s %-15s%n"
                : "%-" + group + "s %-" + topic + "s %-10s %s%n";
        terminal.out().println();
        terminal.out().printf(format, "GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
        then.forEach((name, offsets) -> offsets.forEach((each, offset) ->
                terminal.out().printf(format, name, each.topic(), each.partition(), offset)));
    }

    /// Returns the state of each group that has members. These would go on from where they are, so it is not changed.
    private Map<String, String> activeStates(List<String> names) {
        var bulk = admin.groups();
        KeyedResults<String, String> states = switch (kind) {
            case CONSUMER -> bulk.describe(names, false).await().map(it -> it.value().group().state());
            case SHARE -> bulk.describeShare(names, false).await().map(it -> it.value().groupState());
            case STREAMS -> bulk.running(names).map(it -> it.value().group().groupState());
        };
        var active = new TreeMap<>(states.allExcept(Errors.GROUP_ID_NOT_FOUND));
        active.values().removeAll(Set.of("Empty", "Dead"));
        return active;
    }

    private Map<OffsetPlan, Map<TopicPartition, Target>> moves(Map<String, OffsetPlan> plans, boolean isOfMany) {
        var moves = new LinkedHashMap<OffsetPlan, Map<TopicPartition, Target>>();
        if (given.has("--from-file")) {
            plans.forEach((name, plan) -> moves.put(plan, targetsInFile(name, isOfMany)));
        } else if (!plans.isEmpty()) {
            Function<String, Collection<TopicPartition>> partitions = partitions(plans);
            Target target = target();
            plans.forEach((name, plan) -> moves.put(plan, targets(plan, partitions.apply(name), target)));
        }
        return moves;
    }

    /// Where the file wants one group to read on.
    OffsetPlan fromFile(String name) {
        return new OffsetPlan(admin, name, kind == Kind.SHARE).move(targetsInFile(name, false));
    }

    /// `topic,partition,offset` lines, for one group, or `group,topic,partition,offset`.
    private Map<TopicPartition, Target> targetsInFile(String name, boolean isOfMany) {
        String file = given.get("--from-file", "");
        var wanted = new TreeMap<TopicPartition, Target>();
        int number = 0;
        try {
            String text = Utf8Text.of(WholeFile.read(Path.of(file), InputLimit.COMMAND_FILE));
            for (String line : text.lines().toList()) {
                number++;
                if (line.isBlank()) continue;
                // No topic's name has one of these; which of them a spreadsheet writes depends on its country.
                String[] cells = line.replace("\"", "").split("[,;\t]");
                int first = isOfMany || cells.length > 3 ? 1 : 0;
                if (first == 1 && !cells[0].trim().equals(name)) continue;
                wanted.put(new TopicPartition(cells[first].trim(), Integer.parseInt(cells[first + 1].trim())),
                        new Target.Offset(Long.parseLong(cells[first + 2].trim())));
            }
        } catch (CharConversionException | InputLimit.Exceeded e) {
            throw new IllegalArgumentException("Unable to read file " + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new IllegalArgumentException("Unable to read file " + file);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new IllegalArgumentException(file + " has lines that are not topic,partition,offset,"
                    + " the first of them line " + number);
        }
        return wanted;
    }

    /// Where the options want these partitions to be read on.
    OffsetPlan fromOptions(Terminal terminal, String name, List<TopicPartition> partitions) {
        var plan = new OffsetPlan(admin, name, kind == Kind.SHARE);
        warnOfEmptyPartitions(terminal, plan.move(targets(plan, partitions, target())));
        return plan;
    }

    private Map<TopicPartition, Target> targets(OffsetPlan plan, Collection<TopicPartition> partitions, Target target) {
        var targets = new TreeMap<TopicPartition, Target>();
        for (TopicPartition each : partitions) {
            targets.put(each, target);
            if (plan.current().containsKey(each) || !given.has("--shift-by")) continue;
            throw new IllegalArgumentException("Cannot shift offset for partition " + each
                    + " since there is no current committed offset");
        }
        return targets;
    }

    private static void warnOfEmptyPartitions(Terminal terminal, OffsetPlan plan) {
        for (TopicPartition each : plan.withoutRecordAtTime()) {
            terminal.out().println("\nWarn: Partition " + each.partition() + " from topic " + each.topic()
                    + " is empty. Falling back to latest known offset.");
        }
    }

    private Target target() {
        if (given.has("--to-earliest")) return Target.EARLIEST;
        if (given.has("--to-latest")) return Target.LATEST;
        if (given.has("--to-datetime") || given.has("--by-duration")) return new Target.Time(time());
        if (given.has("--to-offset")) return new Target.Offset(given.number("--to-offset", 0));
        return given.has("--shift-by") ? new Target.Shift(given.number("--shift-by", 0)) : new Target.Current();
    }

    /// Returns the partitions to reset, by the name of the group.
    private Function<String, Collection<TopicPartition>> partitions(Map<String, OffsetPlan> plans) {
        if (!given.has(kind.all)) {
            List<TopicPartition> named = namedPartitions();
            return _ -> named;
        }
        return switch (kind) {
            case CONSUMER -> name -> plans.get(name).partitions(target());
            case SHARE -> {
                var offsets = admin.shareOffsets().offsets(plans.keySet(), _ -> null).await();
                yield name -> offsets.get(name).keySet();
            }
            case STREAMS -> {
                var running = admin.groups().running(plans.keySet());
                yield name -> KafkaStreamsGroups.committedInputs(
                        running.get(name).value(), plans.get(name).partitions(target()));
            }
        };
    }

    private List<TopicPartition> namedPartitions() {
        var missing = new ArrayList<String>();
        List<TopicPartition> named = Topics.named(given, given.all(kind.some), admin, missing);
        if (!missing.isEmpty()) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "", null);
        var existing = Set.copyOf(
                admin.topics().allPartitions(named.stream().map(TopicPartition::topic).toList()));
        var unknown = named.stream().filter(each -> !existing.contains(each)).map(TopicPartition::toString).toList();
        if (!unknown.isEmpty()) {
            throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "",
                    "The partitions \"" + String.join(",", unknown) + "\" do not exist");
        }
        return named;
    }

    private long time() {
        if (given.has("--by-duration")) {
            try {
                return System.currentTimeMillis() - Duration.parse(given.get("--by-duration", "")).toMillis();
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException(e.getMessage());
            }
        }
        String text = given.get("--to-datetime", "");
        try {
            return OffsetDateTime.parse(text, TIME).toInstant().toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + text + "' is not a time such as 2026-11-01T00:00:00.000");
        }
    }
}
