package moldau.trials.node;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import moldau.wire.WireWriter;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.Request;
import moldau.wire.message.RequestHeader;
import moldau.wire.message.ShareFetchRequest;

/// The ways to ask a [SmallCluster] for records, each with the limits of Kafka's consumers.
enum ReaderKind {
    PLAIN, TLS, READ_COMMITTED, TIER, SHARE_GROUP, REST;

    private static final int RECEIVE_BYTES = 64 << 10;
    /// No response without records is as large.
    private static final int RECORDS_BYTES_MIN = 2_000;

    /// Connects and asks, and reads nothing.
    Socket ask(SmallCluster cluster, int number) throws IOException {
        Socket socket = this == TLS ? cluster.tlsSocket() : new Socket();
        socket.setReceiveBufferSize(RECEIVE_BYTES);
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress("127.0.0.1",
                this == TLS ? cluster.tlsPort : this == REST ? cluster.restPort : cluster.port));
        socket.getOutputStream().write(switch (this) {
            case PLAIN, TLS -> fetch(SmallCluster.EVENTS, 0, 0);
            case READ_COMMITTED -> fetch(SmallCluster.ABORTED, 0, 1);
            // Readers at different offsets need different downloads.
            case TIER -> fetch(SmallCluster.TIERED, number % SmallCluster.REMOTE_RECORDS, 0);
            case SHARE_GROUP -> shareFetch(cluster, number);
            // A web server holds more for a connection from its second request on.
            case REST -> ("GET /topics/" + SmallCluster.EVENTS + "/records?limit=20 HTTP/1.1\r\nHost: 127.0.0.1:"
                    + cluster.restPort + "\r\n\r\n").repeat(2).getBytes(StandardCharsets.US_ASCII);
        });
        return socket;
    }

    /// Asks once, and reads the response.
    boolean getsRecords(SmallCluster cluster, int number) throws IOException {
        try (Socket socket = ask(cluster, number); var in = new DataInputStream(socket.getInputStream())) {
            if (this == REST) return new String(in.readNBytes(12), StandardCharsets.US_ASCII).equals("HTTP/1.1 200");
            int size = in.readInt();
            in.readFully(new byte[size]);
            return size >= RECORDS_BYTES_MIN;
        }
    }

    private static byte[] fetch(String topic, long offset, int isolationLevel) {
        List<FetchRequest.Partition> partitions = IntStream.range(0, SmallCluster.PARTITIONS).mapToObj(index ->
                FetchRequest.Partition.DEFAULT.withPartition(index).withFetchOffset(offset)
                        .withPartitionMaxBytes(1 << 20)).toList();
        return frame(FetchRequest.DEFAULT.withMaxWaitMs(500).withMinBytes(1).withMaxBytes(50 << 20)
                .withSessionEpoch(0).withIsolationLevel((byte) isolationLevel)
                .withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(topic).withPartitions(partitions))), 12);
    }

    private static byte[] shareFetch(SmallCluster cluster, int number) {
        List<ShareFetchRequest.Partition> partitions = IntStream.range(0, SmallCluster.PARTITIONS)
                .mapToObj(ShareFetchRequest.Partition.DEFAULT::withPartitionIndex).toList();
        return frame(ShareFetchRequest.DEFAULT.withGroupId(SmallCluster.GROUP).withMemberId("worker-" + number)
                .withMaxWaitMs(500).withMinBytes(1).withMaxBytes(50 << 20).withMaxRecords(500).withBatchSize(500)
                .withTopics(List.of(new ShareFetchRequest.Topic(cluster.eventsId(), partitions))), 1);
    }

    static byte[] frame(Request request, int version) {
        var out = new WireWriter().begin();
        int frame = out.beginFrame();
        new RequestHeader(request.api().key(), (short) version, 1, "reader")
                .write(out, request.api().requestHeaderVersion(version));
        request.write(out, version);
        out.endFrame(frame);
        return out.toBytes();
    }
}
