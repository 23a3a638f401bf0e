package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;

/// Follows a program through the records of one poll. A record is finished when an iterator has returned a later one or
/// has said that there are no more, and no other iterator has stopped before it. A record that was reached in any other
/// way is not known to be finished. Any thread may iterate.
///
/// @param <R> the type of a record
public final class PollProgress<R> {
    /// Where a record lies.
    ///
    /// @param leaderEpoch negative if it is not known
    public record Place(TopicPartition partition, long offset, int leaderEpoch) {}

    private final Collection<List<R>> fetched;
    private final Collection<List<R>> shown;
    private final Function<R, Place> placeOf;
    private final List<Pass> passes = new ArrayList<>();
    private final Map<List<R>, Pass> latestPasses = new IdentityHashMap<>();
    private volatile boolean isAltered;

    /// @param fetched the records in the order of their offsets, in lists that nobody changes
    /// @param shown the lists that the program gets
    public PollProgress(Collection<List<R>> fetched, Collection<List<R>> shown, Function<R, Place> placeOf) {
        this.fetched = fetched;
        this.shown = shown;
        this.placeOf = placeOf;
    }

    /// The shown records are no longer the fetched ones, so the poll can only be finished as a whole.
    public void noteAltered() {
        isAltered = true;
    }

    /// Returns a view of one of the shown lists, whose iterators count.
    ///
    /// @param access the list itself, or a view of it
    public List<R> watch(List<R> list, List<R> access) {
        return new WatchedList<>(access, () -> watch(List.of(list), access.iterator()), this::noteAltered);
    }

    /// @param records goes through these of the shown lists, in this order
    public Iterator<R> watch(Collection<List<R>> lists, Iterator<R> records) {
        return new Pass(lists, records);
    }

    /// Returns the first unfinished record of each partition that has one.
    synchronized Map<TopicPartition, OffsetAndMetadata> unfinished() {
        Map<List<R>, Integer> counts = finishedCounts();
        var rests = new ArrayList<List<R>>();
        for (List<R> each : shown) {
            int count = counts.getOrDefault(each, 0);
            if (count < each.size()) rests.add(each.subList(count, each.size()));
        }
        if (!isAltered) return firsts(rests);
        // A program that takes its records out of the list leaves no rest, although it may have stopped early.
        boolean isFinished = rests.isEmpty() && !passes.isEmpty() && passes.stream().allMatch(each -> each.hasEnded);
        return isFinished ? Map.of() : firsts(fetched);
    }

    private Map<List<R>, Integer> finishedCounts() {
        var counts = new IdentityHashMap<List<R>, Integer>();
        for (Pass pass : passes) {
            if (pass.isRepeated) continue;
            int left = pass.hasEnded ? Integer.MAX_VALUE : pass.returned - 1;
            for (List<R> each : pass.lists) {
                int count = Math.min(left, each.size());
                counts.merge(each, count, Math::min);
                left -= count;
            }
        }
        return counts;
    }

    private Map<TopicPartition, OffsetAndMetadata> firsts(Collection<List<R>> lists) {
        var firsts = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (List<R> list : lists) {
            for (R each : list) {
                Place place = placeOf.apply(each);
                firsts.computeIfAbsent(place.partition, _ -> new OffsetAndMetadata(place.offset,
                        Optional.of(place.leaderEpoch).filter(epoch -> epoch >= 0), ""));
            }
        }
        return firsts;
    }

    /// A program that goes through its records again has only looked at them before, as to count or to log them.
    private synchronized void begin(Pass pass) {
        passes.add(pass);
        for (List<R> each : pass.lists) {
            Pass earlier = latestPasses.put(each, pass);
            if (earlier != null && earlier.hasEnded) earlier.isRepeated = true;
        }
    }

    /// One iteration. Another thread may read an old count, which only repeats records.
    private final class Pass implements Iterator<R> {
        private final Collection<List<R>> lists;
        private final Iterator<R> records;
        private int returned;
        private boolean hasEnded;
        private boolean isRepeated;

        Pass(Collection<List<R>> lists, Iterator<R> records) {
            this.lists = lists;
            this.records = records;
        }

        @Override
        public boolean hasNext() {
            hasEnded = !records.hasNext();
            return !hasEnded;
        }

        @Override
        public R next() {
            R next = records.next();
            if (returned++ == 0) begin(this);
            return next;
        }

        @Override
        public void remove() {
            records.remove();
            noteAltered();
        }
    }
}
