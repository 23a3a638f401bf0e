package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.client.Received;
import moldau.client.TopicPartition;

/// A consume-transform-produce application: [PipelineMember]s copy the first plain topic to a tiered one, partition by
/// partition, and commit their offsets in the same transaction. Whatever happens to them, a reader of committed
/// records must find each record of the source exactly once, in order (I73).
final class Pipeline {
    static final String OUTPUT = "copies";
    static final String GROUP = "pipeline";
    private static final int MEMBERS = 2;

    private final Stage stage;
    private final List<Resident> members = new ArrayList<>();
    private final TopicReader reader;
    /// By partition, how many copies were read.
    private final long[] next;

    Pipeline(Stage stage) {
        this.stage = stage;
        this.next = new long[stage.profile().storage().partitions()];
        for (int i = 1; i <= MEMBERS; i++) members.add(new PipelineMember(stage, i));
        this.reader = new TopicReader(stage, OUTPUT, next.length, this::read);
    }

    List<Resident> clients() {
        return members;
    }

    void start(RetryingAdmin admin) {
        var chance = new Chance(stage.plan().seed(), OUTPUT, 0);
        admin.create(Everything.topic(stage, OUTPUT, next.length, RemoteStorage.topicConfigs(chance)), reader::start);
    }

    void readAgain() {
        Arrays.fill(next, 0);
        reader.rewind();
    }

    private void read(Received copy) {
        long source = Tag.record(copy);
        long expected = stage.ledger().start(source(copy.partition())) + next[copy.partition()]++;
        if (source == expected) return;
        stage.verdict().broken("I73", OUTPUT + "-" + copy.partition() + " has the copy of offset " + source
                + " at offset " + copy.offset() + ", where that of offset " + expected + " belongs");
    }

    private static TopicPartition source(int partition) {
        return new TopicPartition(Stage.topic(0), partition);
    }

    /// Names a partition whose copy is not complete; empty if there is none.
    String whatIsMissing() {
        for (int i = 0; i < next.length; i++) {
            long end = stage.ledger().acknowledgedEnd(source(i)) - stage.ledger().start(source(i));
            if (next[i] < end) return OUTPUT + "-" + i + " has been read up to copy " + next[i] + " of " + end;
        }
        return "";
    }
}
