package moldau.broker.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import moldau.base.MemoryShare;
import moldau.base.Random;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every partition of a share session gets its turn to be read first.
final class ShareSessionsTest {
    private static final ShareSessions.Member MEMBER = new ShareSessions.Member("g", "m");
    private static final List<SharePartitionKey> ALL =
            IntStream.range(0, 4).mapToObj(index -> new SharePartitionKey("g", Uuid.TWO, index)).toList();

    private final MemoryShare memory = new MemoryShare("sessions", 1_000);
    private final ShareSessions sessions = new ShareSessions(10, new Random() {
        private final SplittableRandom random = new SplittableRandom(1);

        @Override
        public int below(int bound) {
            return random.nextInt(bound);
        }

        @Override
        public long bits() {
            return random.nextLong();
        }
    }, memory);
    private int epoch;

    @Test
    void aSessionIsChargedUntilItsConnectionEndsAndRefusedWhileItDoesNotFit() {
        var other = new ShareSessions.Member("g", "other");
        assertEquals(Errors.NONE, sessions.fetch(MEMBER, ShareSessions.OPENS, "one", ALL, List.of()).error());
        assertEquals(Errors.NONE, sessions.fetch(MEMBER, ShareSessions.OPENS, "two", ALL, List.of()).error());

        assertEquals(Errors.SHARE_SESSION_LIMIT_REACHED,
                sessions.fetch(other, ShareSessions.OPENS, "three", ALL, List.of()).error());
        sessions.disconnected(MEMBER, "one");
        sessions.disconnected(MEMBER, "two");
        assertEquals(Errors.NONE, sessions.fetch(other, ShareSessions.OPENS, "three", ALL, List.of()).error());
        sessions.acknowledge(other, ShareSessions.CLOSES);

        assertEquals(0, memory.usedBytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void requestsThatReadNothingUseUpNoTurn(int requestsBetweenReads) {
        var firsts = new ArrayList<SharePartitionKey>();
        for (int read = 0; read < ALL.size(); read++) {
            firsts.add(fetch().getFirst());
            sessions.hadTurn(MEMBER, List.of(firsts.getLast()));
            for (int i = 0; i < requestsBetweenReads; i++) {
                if (i % 2 == 0) sessions.acknowledge(MEMBER, epoch++);
                else fetch();
            }
        }

        assertEquals(Set.copyOf(ALL), Set.copyOf(firsts));
    }

    @Test
    void aPartitionThatGaveRecordsGoesBehindThoseThatDidNot() {
        List<SharePartitionKey> line = fetch();

        sessions.hadTurn(MEMBER, List.of(line.get(0), line.get(2)));

        assertEquals(List.of(line.get(1), line.get(3), line.get(0), line.get(2)), fetch());
    }

    @Test
    void sessionsThatLiveForOneFetchBeginWithDifferentPartitions() {
        var firsts = new HashSet<SharePartitionKey>();
        for (int i = 0; i < 40; i++) {
            epoch = ShareSessions.OPENS;
            firsts.add(fetch().getFirst());
        }

        assertEquals(Set.copyOf(ALL), firsts);
    }

    private List<SharePartitionKey> fetch() {
        return sessions.fetch(MEMBER, epoch++, this, ALL, List.of()).fetched();
    }
}
