package moldau.streams.engine.group;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import moldau.base.sim.Decoder;
import moldau.base.sim.Decoders;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;

/// What other instances of an application say in its group.
public final class Fuzzing {
    private static final TaskId TASK = new TaskId(0, 1);
    private static final TopicPartition INPUT = new TopicPartition("in", 1);

    static final Decoders DECODERS = new Decoders()
            .add(Decoder.of("claim", ThreadSubscription::read, new ThreadSubscription(new UUID(1, 2), "host:1",
                    Map.of(TASK, ThreadSubscription.RUNNING), (byte) 3, 0, Map.of("zone", "a")).bytes()).checked())
            .add(Decoder.of("orders", ThreadAssignment::read,
                    new ThreadAssignment(ThreadSubscription.VERSION, ThreadSubscription.VERSION, List.of(TASK),
                    Map.of(TASK, Set.of(INPUT)), Map.of(new HostInfo("host", 1), Set.of(INPUT)), Map.of(),
                    ThreadAssignment.NONE, ThreadAssignment.NEVER).bytes()).checked());

    private Fuzzing() {}

    /// Called by the fuzzer.
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        DECODERS.fuzz(input);
    }
}
