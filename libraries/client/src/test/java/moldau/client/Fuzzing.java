package moldau.client;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.sim.Decoder;
import moldau.base.sim.Decoders;
import moldau.client.engine.consumer.FetchedBatches;
import moldau.client.engine.consumer.HandedOut;
import moldau.client.engine.consumer.Shape;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.GroupBytes;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.FetchResponse.AbortedTxn;

/// Every decoder of this module: what other members of a group say, and the records a broker sends
/// (T9, T10). Answers themselves are read by `moldau.wire`.
public final class Fuzzing {
    static final Decoders DECODERS = new Decoders()
            .add(Decoder.of("subscription", bytes -> GroupBytes.subscription("m", null, bytes),
                    GroupBytes.subscription(new Assignor.Member("m", null, List.of("a", "b"),
                            List.of(new TopicPartition("b", 1)), 3, new byte[] {7}))).checked())
            .add(Decoder.of("assignment", bytes -> GroupBytes.assignment(bytes),
                    GroupBytes.assignment(new Assignor.Share(
                            List.of(new TopicPartition("a", 0), new TopicPartition("b", 7)),
                            new byte[] {1, 2}))).checked())
            .add(Decoder.of("fetched", bytes -> read(bytes, true), fetched())
                    .withAllocatedMax(1 << 20).checked())
            .add(Decoder.of("fetched-unchecked", bytes -> read(bytes, false), fetched())
                    .withAllocatedMax(1 << 20).checked());

    private Fuzzing() {}

    /// Called by the fuzzer.
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        DECODERS.fuzz(input);
    }

    private static byte[] fetched() {
        var builder = new BatchBuilder();
        var all = ByteBuffer.allocate(4096);
        long offset = 0;
        for (Codec codec : List.of(Codec.NONE, Codec.GZIP)) {
            builder.begin();
            for (int i = 0; i < 3; i++) builder.append(i, "k".getBytes(), ("value " + i).getBytes());
            all.put(builder.build(Head.DEFAULT.withCompression(Compression.of(codec))
                    .withBaseOffset(offset).withTransactional(true).withProducer(7, (short) 0, 0)));
            offset += 3;
        }
        ByteBuffer marker = new EndMarker(false, 0).batch(7, (short) 0, 1);
        all.put(marker.putLong(0, offset)).flip();
        byte[] bytes = new byte[all.remaining()];
        all.get(bytes);
        return bytes;
    }

    private static void read(byte[] bytes, boolean checksCrcs) {
        var partition = new TopicPartition("t", 0);
        var aborted = List.of(new AbortedTxn(7, 4));
        try (var records = new Records()) {
            var chunk = new FetchedBatches<>(partition, ByteBuffer.wrap(bytes), 1, aborted, checksCrcs,
                    new HandedOut.AsRecords<>(Shape.RECEIVED));
            long position = chunk.position();
            while (chunk.next(records) != null) {
                if (chunk.position() < position) throw new AssertionError("back to " + chunk.position());
                position = chunk.position();
            }
        } catch (Refused refused) {
            boolean isSaid = refused.code() == Errors.CORRUPT_MESSAGE
                    || refused.code() == Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT;
            if (!isSaid) throw refused;
        }
    }
}
