package moldau.client.net;

import java.util.function.Consumer;
import moldau.base.Random;
import moldau.base.Saturating;
import moldau.wire.conversation.Manner;
import moldau.wire.message.ApiVersionsResponse;

/// Gives a client's connections their timeouts, backoffs and buffers, and counts their traffic.
///
/// @param greeting receives each connection's ApiVersions response
/// @param nodePass null unless the client runs inside a node
record ClientManner(Patience patience, Random random, LinkTally tally, SpareArrays spares,
        Consumer<ApiVersionsResponse> greeting, String nodePass) implements Manner {
    private static final int ANSWER_BYTES_MAX = 1 << 30;

    @Override
    public long setupNanos(int failures) {
        return Saturating.nanos(patience.setup().ms(failures, random));
    }

    @Override
    public long pauseNanos(int failures) {
        return patience.reconnect().nanos(failures, random);
    }

    @Override
    public boolean reconnectsAtOnce() {
        return patience.reconnect().isAtMost(Patience.STANDARD.reconnect())
                && patience.retry().isAtMost(Patience.STANDARD.retry());
    }

    @Override
    public long idleNanos() {
        return patience.idleMs() < 0 ? Long.MAX_VALUE : Saturating.nanos(patience.idleMs());
    }

    @Override
    public int answerBytesMax() {
        return ANSWER_BYTES_MAX;
    }

    /// Responses must keep their buffers, because they are read later through futures, and their record batches are
    /// views of those buffers.
    @Override
    public boolean keepsAnswers() {
        return true;
    }

    @Override
    public byte[] array(int bytes) {
        return spares.take(bytes);
    }

    @Override
    public void greeted(ApiVersionsResponse offer) {
        tally.opened.increment();
        greeting.accept(offer);
    }

    @Override
    public void sent(int bytes) {
        tally.sent(bytes);
    }

    @Override
    public void received(int bytes) {
        tally.bytesIn.add(bytes);
    }

    @Override
    public void parted() {
        tally.parted();
    }
}
