package moldau.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// A list of records of the replayed topic, in which those with consecutive offsets form one run.
final class RecordRuns {
    /// The records from `first` on, with `count` consecutive offsets.
    record Run(RecordSet.Member first, int count) {
        RecordSet.Member at(long distance) {
            return new RecordSet.Member(first.target(), first.partition(), first.offset() + distance);
        }
    }

    private final List<Run> closed = new ArrayList<>();
    /// The run that may still grow; null while the list is empty.
    private RecordSet.Member openFirst;
    private int openCount;
    private int count;

    static RecordRuns of(List<RecordSet.Member> records) {
        var runs = new RecordRuns();
        records.forEach(runs::add);
        return runs;
    }

    void add(RecordSet.Member record) {
        add(record, 1);
    }

    /// Adds `more` records with consecutive offsets.
    void add(RecordSet.Member first, int more) {
        if (!continuesRun(first)) {
            if (openFirst != null) closed.add(new Run(openFirst, openCount));
            openFirst = first;
            openCount = 0;
        }
        openCount += more;
        count += more;
    }

    private boolean continuesRun(RecordSet.Member next) {
        return openFirst != null && next.offset() == openFirst.offset() + openCount
                && next.partition() == openFirst.partition() && next.target().equals(openFirst.target());
    }

    int count() {
        return count;
    }

    List<Run> runs() {
        var all = new ArrayList<>(closed);
        if (openFirst != null) all.add(new Run(openFirst, openCount));
        return all;
    }

    List<RecordSet.Member> members() {
        return runs().stream().flatMap(run -> LongStream.range(0, run.count).mapToObj(run::at)).toList();
    }
}
