package moldau.records.condition;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.TimeLookup;

/// The offsets outside of which a partition has no record that matches a [Where]. The bounds may be wider than the
/// condition, which still tests each record. Timestamps need not rise with offsets, so only an earliest time, and
/// never a latest one, shortens a search.
public final class SearchBounds {
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE - 1);

    /// The whole numbers that some comparisons allow; `to` is exclusive.
    private static final class Range {
        private long from;
        private long to = Long.MAX_VALUE;
        private final Set<Long> excluded = new HashSet<>();

        void narrow(String sign, Object wanted) {
            if (!(wanted instanceof BigDecimal number)) return;
            BigDecimal near = number.max(BigDecimal.ONE.negate()).min(LARGEST);
            long firstAbove = near.setScale(0, RoundingMode.FLOOR).longValue() + 1;
            long firstNotBelow = near.setScale(0, RoundingMode.CEILING).longValue();
            if (sign.equals("=") || sign.equals(">=")) from = Math.max(from, firstNotBelow);
            if (sign.equals("=") || sign.equals("<=")) to = Math.min(to, firstAbove);
            if (sign.equals(">")) from = Math.max(from, firstAbove);
            if (sign.equals("<")) to = Math.min(to, firstNotBelow);
            if (sign.equals("!=") && firstNotBelow < firstAbove) excluded.add(firstNotBelow);
        }

        boolean contains(long number) {
            return number >= from && number < to && !excluded.contains(number);
        }
    }

    /// What the comparisons between two `or`s allow.
    private record Alternative(Range partitions, Range offsets, long earliestMs) {}

    private final List<Alternative> alternatives;

    SearchBounds(List<List<FieldComparison>> comparisons) {
        alternatives = comparisons.stream().map(SearchBounds::alternative).toList();
    }

    private static Alternative alternative(List<FieldComparison> comparisons) {
        var partitions = new Range();
        var offsets = new Range();
        long earliestMs = 0;
        for (FieldComparison each : comparisons) {
            switch (each.path().part()) {
                case PARTITION -> partitions.narrow(each.sign(), each.wanted());
                case OFFSET -> offsets.narrow(each.sign(), each.wanted());
                case TIMESTAMP -> {
                    if (each.wantedTime() != null && List.of("=", ">", ">=").contains(each.sign())) {
                        earliestMs = Math.max(earliestMs, each.wantedTime().toEpochMilli());
                    }
                }
                default -> { }
            }
        }
        return new Alternative(partitions, offsets, earliestMs);
    }

    private Stream<Alternative> in(TopicPartition partition) {
        return alternatives.stream().filter(each -> each.partitions.contains(partition.partition()));
    }

    /// Returns the offset from which no record matches, or `end` if that is lower.
    public long end(TopicPartition partition, long end) {
        return Math.min(end, in(partition).mapToLong(each -> each.offsets.to).max().orElse(0));
    }

    /// Moves each offset of `from` past the records that cannot match, but not past its partition's end. Blocks.
    ///
    /// @param ends offsets that the partitions had reached before this call. Any later record may have a wanted time.
    public Map<TopicPartition, Long> starts(ClusterAdmin admin, Map<TopicPartition, Long> from,
            Map<TopicPartition, Long> ends) {
        var starts = new TreeMap<>(from);
        var timesMs = new TreeMap<TopicPartition, Long>();
        from.forEach((partition, offset) -> {
            long end = ends.getOrDefault(partition, offset);
            if (offset >= end) return;
            long first = Math.max(offset, in(partition).mapToLong(each -> each.offsets.from).min().orElse(end));
            boolean mayMatch = first < end(partition, end);
            starts.put(partition, mayMatch ? first : end);
            long earliestMs = in(partition).mapToLong(Alternative::earliestMs).min().orElse(0);
            if (mayMatch && earliestMs > 0) timesMs.put(partition, earliestMs);
        });
        lookUp(admin, timesMs).forEach((partition, first) -> {
            long end = ends.get(partition);
            starts.merge(partition, first < 0 ? end : Math.min(first, end), Math::max);
        });
        return starts;
    }

    private static Map<TopicPartition, Long> lookUp(ClusterAdmin admin, Map<TopicPartition, Long> timesMs) {
        try {
            return TimeLookup.firstOffsets(admin, timesMs);
        } catch (Refused | Unreachable _) {
            // A corrupt or remote segment can fail the lookup, although the search may never come to it.
            return Map.of();
        }
    }
}
