import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.Api;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.RequestHeader;

/// A producer that costs one socket, so that one process can run a thousand.
final class RawProducer implements AutoCloseable {
    private static final short VERSION = 7;

    private final Socket socket;
    private final DataInputStream in;

    RawProducer(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(300_000);
        in = new DataInputStream(socket.getInputStream());
    }

    /// Returns a batch of random values, with keys that depend on `seed`.
    static ByteBuffer batch(int seed, int records, int valueBytes) {
        var random = new SplittableRandom(seed);
        byte[] value = new byte[valueBytes];
        try (var builder = new BatchBuilder()) {
            builder.begin();
            for (int i = 0; i < records; i++) {
                random.nextBytes(value);
                builder.append(System.currentTimeMillis(), (seed + "-" + i).getBytes(StandardCharsets.UTF_8), value);
            }
            ByteBuffer built = builder.build(Head.DEFAULT);
            return ByteBuffer.allocate(built.remaining()).put(built).flip();
        }
    }

    /// Returns a request that sends `batch` to each of the partitions.
    static byte[] request(String topic, List<Integer> partitions, ByteBuffer batch) {
        var out = new WireWriter().begin();
        int frame = out.beginFrame();
        new RequestHeader(Api.PRODUCE.key(), VERSION, 0, "benchmark")
                .write(out, Api.PRODUCE.requestHeaderVersion(VERSION));
        var rows = partitions.stream().map(each -> new ProduceRequest.Partition(each, batch.duplicate())).toList();
        new ProduceRequest(null, (short) 1, 60_000, List.of(new ProduceRequest.Topic(topic, Uuid.ZERO, rows)))
                .write(out, VERSION);
        out.endFrame(frame);
        return out.toBytes();
    }

    /// Sends a request until all its batches are written, as producers retry.
    void send(byte[] request) throws IOException, InterruptedException {
        for (int attempt = 0; ; attempt++) {
            socket.getOutputStream().write(request);
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            var response = ProduceResponse.read(
                    new WireReader(ByteBuffer.wrap(frame).position(Integer.BYTES)), VERSION);
            short error = response.responses().getFirst().partitionResponses().stream()
                    .map(ProduceResponse.Partition::errorCode).filter(each -> each != Errors.NONE)
                    .findFirst().orElse(Errors.NONE);
            if (error == Errors.NONE) return;
            if (!Errors.retriable(error) || attempt == 300) throw new IOException("produce: " + Errors.name(error));
            Thread.sleep(200);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
