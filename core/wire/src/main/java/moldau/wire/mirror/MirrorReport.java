package moldau.wire.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.fault.Malformed;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;

/// What one broker knows about mirrors. It travels as the answer to a DescribeConfigs request for the broker's setting
/// [#KEY], with one entry for each row, so it needs no API that Apache Kafka does not have.
///
/// @param partitions the mirrored partitions that the broker leads
/// @param notes from the mirrors that the broker manages
/// @param registries the address from which each mirror imports schemas, without its credentials
/// @param steps of the mirrors that the broker manages
public record MirrorReport(
        List<MirrorProgress> partitions, List<Note> notes, Map<String, String> registries, List<Step> steps) {
    public static final String KEY = "moldau.mirrors";
    public static final MirrorReport EMPTY = new MirrorReport(List.of(), List.of());

    private static final String PARTITION = KEY + ".partition";
    private static final String NOTE = KEY + ".note";
    /// The notes on what a mirror leaves out have a row name of their own.
    private static final String LEFT_OUT_NOTE = KEY + ".left.out";
    private static final String REGISTRY = KEY + ".registry.";
    private static final String STEP = KEY + ".step";
    private static final byte BROKER = 4;
    private static final int TEXT_MAX = 4_000;

    public enum Kind {
        /// Something failed, and is tried again.
        PROBLEM,
        /// Something exists at the source that the mirror does not copy.
        NOT_COPIED,
        /// What a promotion waits for.
        WAITING,
        /// The mirror was asked to copy something, and cannot. A promotion waits unless an operator accepts that.
        LEFT_OUT;

        /// Whether it tells of something that this cluster will lack after a promotion.
        public boolean isMissing() {
            return this == NOT_COPIED || this == LEFT_OUT;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public record Note(String mirror, Kind kind, String text) {}

    /// One of the steps that copy what is not a record, such as the groups or the schemas.
    ///
    /// @param lagMs how long ago the source was in the state that the step last copied in full; -1 if that is not known
    public record Step(String mirror, String name, long lagMs) {}

    public MirrorReport(List<MirrorProgress> partitions, List<Note> notes) {
        this(partitions, notes, Map.of(), List.of());
    }

    public static DescribeConfigsRequest request(int broker) {
        return DescribeConfigsRequest.DEFAULT.withResources(
                List.of(new DescribeConfigsRequest.Resource(BROKER, Integer.toString(broker), List.of(KEY))));
    }

    public List<DescribeConfigsResponse.Config> encode() {
        var rows = new ArrayList<DescribeConfigsResponse.Config>();
        for (MirrorProgress each : partitions) rows.add(row(PARTITION, each.encode()));
        for (Note each : notes) {
            rows.add(row(each.kind == Kind.LEFT_OUT ? LEFT_OUT_NOTE : NOTE,
                    each.mirror + ' ' + each.kind.name() + ' ' + each.text));
        }
        registries.forEach((mirror, address) -> rows.add(row(REGISTRY + mirror, address)));
        for (Step each : steps) rows.add(row(STEP, each.mirror + ' ' + each.name + ' ' + each.lagMs));
        return rows;
    }

    private static DescribeConfigsResponse.Config row(String name, String text) {
        return DescribeConfigsResponse.Config.DEFAULT.withName(name).withReadOnly(true)
                .withValue(text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text);
    }

    /// @throws Malformed if a row is not one that [#encode] writes
    public static MirrorReport decode(List<DescribeConfigsResponse.Config> rows) {
        var report = new MirrorReport(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new ArrayList<>());
        for (DescribeConfigsResponse.Config each : rows) {
            String text = each.value() == null ? "" : each.value();
            if (each.name().startsWith(REGISTRY)) report.registries.put(each.name().substring(REGISTRY.length()), text);
            try {
                if (each.name().equals(PARTITION)) report.partitions.add(MirrorProgress.decode(text));
                if (each.name().equals(STEP)) report.steps.add(step(text.split(" ")));
                boolean isNote = each.name().equals(NOTE) || each.name().equals(LEFT_OUT_NOTE);
                if (isNote) report.notes.add(note(text.split(" ", 3)));
            } catch (IllegalArgumentException _) {
                throw new Malformed("the status of a mirror cannot be parsed: " + text);
            }
        }
        return report;
    }

    private static Step step(String[] fields) {
        if (fields.length < 3) throw new IllegalArgumentException("too few fields");
        return new Step(fields[0], fields[1], Long.parseLong(fields[2]));
    }

    private static Note note(String[] fields) {
        if (fields.length < 3) throw new IllegalArgumentException("too few fields");
        return new Note(fields[0], Kind.valueOf(fields[1]), fields[2]);
    }
}
