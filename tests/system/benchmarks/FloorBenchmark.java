import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import moldau.client.consumer.ConsumerRecord;

/// Measures what the kernel and the JDK alone take for the work of some lines of `moldau race`. No implementation in
/// Java can be cheaper than that. It leaves out the protocol, the responses and the garbage collector's threads.
///
/// The conditions are the race's. A line's files grow through all its rounds and are deleted only then, so that a write
/// goes into memory that is fresh: one that reuses the pages of a file just deleted can cost half as much. Only the
/// three replicas are emptied between rounds, as often as the race replaces their topic. The files are in the given
/// directory, which should be on the file system of the race.
///
/// ```text
/// ./moldau run tests/system/benchmarks/FloorBenchmark.java [DIRECTORY [MEGABYTES_PER_ROUND]]
/// ```
final class FloorBenchmark {
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;
    /// After so long, a virtual machine has returned the memory of deleted files to its host.
    private static final int REST_MS = 3000;
    /// The race replaces a cluster's topic before a run if it holds more, and then rests.
    private static final long TOPIC_BYTES_KEPT = 500_000_000;
    private static final int REPLACED_REST_MS = 1000;
    /// A record's length, attributes, offset, timestamp and the lengths of its parts.
    private static final int RECORD_OVERHEAD = 10;
    private static final int KEY_BYTES = 8;
    private static final int KILOBYTE = 1024;
    private static final int BATCH_BYTES = 16 << 10;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int TAG_BYTES = 16;
    private static final int NODE_PARTITIONS = 6;
    private static final int CLUSTER_PARTITIONS = 100;
    /// The batches of a request, when `moldau race --only cluster` writes at the highest rate.
    private static final int CLUSTER_BATCHES = 32;
    /// These are the defaults. Moldau's nodes and clients leave their buffers to the system, which 0 stands for.
    private static final SocketBuffers TO_BROKER = new SocketBuffers(128 << 10, 0);
    private static final SocketBuffers TO_APACHE_CONSUMER = new SocketBuffers(0, 64 << 10);
    private static final SocketBuffers TO_READER = new SocketBuffers(0, 0);
    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");

    /// Records escape to here, as they do to the list that a poll returns.
    private final Object[] polled = new Object[500];
    private final ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    /// The files and sockets of the line that is being measured.
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<Logs> replicas = new ArrayList<>();
    private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    private final Path directory;
    private final long roundBytes;
    private long sealedCount;

    /// What one thread does with one request or response.
    private interface Step {
        void take() throws Exception;
    }

    /// The steps of the threads whose CPU counts, and those of their peers.
    ///
    /// @param stepBytes how many bytes of records each step moves
    private record Work(int stepBytes, List<Step> measured, List<Step> peers) {}

    private record Connection(SocketChannel from, SocketChannel to) {}

    /// The sizes of the sender's and the receiver's socket buffer, which decide how often both have to wake up.
    private record SocketBuffers(int sendBytes, int receiveBytes) {}

    /// The logs of one replica, which take batches in turn.
    private final class Logs {
        private final List<FileChannel> files = new ArrayList<>();
        private final CRC32C checksum = new CRC32C();
        private long appended;

        Logs(int partitions) throws IOException {
            while (files.size() < partitions) {
                files.add(FileChannel.open(Files.createTempFile(directory, "moldau-floor", ".log"), READ, WRITE,
                        DELETE_ON_CLOSE));
                opened.add(files.getLast());
            }
        }

        void append(ByteBuffer batches, int batchBytes) throws IOException {
            for (int at = 0; at < batches.limit(); at += batchBytes) {
                checksum.update(batches.slice(at, batchBytes));
                FileChannel file = files.get((int) (appended++ % files.size()));
                for (ByteBuffer batch = batches.slice(at, batchBytes); batch.hasRemaining(); ) file.write(batch);
            }
        }

        void empty() throws IOException {
            for (FileChannel each : files) each.truncate(0);
            appended = 0;
        }

        /// Sends the batches that were appended last, from the page cache.
        void sendLast(int count, int batchBytes, SocketChannel socket) throws IOException {
            for (long batch = appended - count; batch < appended; batch++) {
                FileChannel file = files.get((int) (batch % files.size()));
                transfer(file, batch / files.size() * batchBytes, batchBytes, socket);
            }
        }
    }

    private FloorBenchmark(Path directory, long roundBytes) throws Exception {
        this.directory = directory;
        this.roundBytes = roundBytes;
    }

    public static void main(String[] words) throws Exception {
        if (words.length > 2 || words.length == 2 && !words[1].matches("[1-9]\\d{0,4}")) {
            throw new IllegalArgumentException("usage: FloorBenchmark.java [DIRECTORY [MEGABYTES_PER_ROUND]]");
        }
        new FloorBenchmark(Path.of(words.length > 0 ? words[0] : "."),
                (words.length > 1 ? Long.parseLong(words[1]) : 200) << 20).run();
    }

    private void run() throws Exception {
        perRecord("produce in batches of 256 KB", KILOBYTE, produce(256 << 10));
        perRecord("produce with TLS", KILOBYTE, produceWithTls());
        perRecord("fetch 1 KB records", KILOBYTE, fetch(false));
        perRecord("fetch with TLS", KILOBYTE, fetch(true));
        perRecord("consumer, keyed strings of 100 B", KEY_BYTES + 100, consume(KEY_BYTES, 100));
        perRecord("consumer, strings of 1 KB", KILOBYTE, consume(0, KILOBYTE));
        // Nanoseconds for each byte are seconds for each gigabyte.
        measure("three replicas and a consumer, 1 KB records on 100 partitions", "s of CPU per GB",
                (double) (KILOBYTE + RECORD_OVERHEAD) / KILOBYTE, replicate());
    }

    private Work produce(int batchBytes) throws IOException {
        Connection producer = connect(TO_BROKER);
        var logs = new Logs(NODE_PARTITIONS);
        ByteBuffer request = ByteBuffer.allocateDirect(batchBytes);
        return new Work(batchBytes, List.of(() -> logs.append(read(producer.to, request), batchBytes)),
                List.of(sending(producer, ByteBuffer.allocateDirect(batchBytes))));
    }

    private Work produceWithTls() throws Exception {
        Connection producer = connect(TO_BROKER);
        var logs = new Logs(NODE_PARTITIONS);
        ByteBuffer sealed = ByteBuffer.allocateDirect(BATCH_BYTES + TAG_BYTES);
        initCipher(Cipher.ENCRYPT_MODE, 0).doFinal(ByteBuffer.allocate(BATCH_BYTES), sealed);
        ByteBuffer request = ByteBuffer.allocate(sealed.capacity());
        ByteBuffer plain = ByteBuffer.allocate(sealed.capacity());
        return new Work(BATCH_BYTES, List.of(() -> {
            initCipher(Cipher.DECRYPT_MODE, 0).doFinal(read(producer.to, request), plain.clear());
            logs.append(plain.flip(), BATCH_BYTES);
        }), List.of(sending(producer, sealed)));
    }

    /// The log is half as long as a round, so that it is in the page cache but not in the CPU's caches.
    private Work fetch(boolean hasTls) throws IOException {
        Connection consumer = connect(TO_APACHE_CONSUMER);
        var logs = new Logs(1);
        ByteBuffer plain = ByteBuffer.allocate(FETCH_BYTES);
        while (logs.appended * FETCH_BYTES < roundBytes / 2) logs.append(plain, FETCH_BYTES);
        FileChannel file = logs.files.getFirst();
        int sentBytes = FETCH_BYTES + (hasTls ? FETCH_BYTES / BATCH_BYTES * TAG_BYTES : 0);
        ByteBuffer sealed = ByteBuffer.allocate(sentBytes);
        long[] fetches = {0};
        return new Work(FETCH_BYTES, List.of(() -> {
            long position = fetches[0]++ % logs.appended * FETCH_BYTES;
            if (hasTls) consumer.from.write(seal(file, position, plain, sealed));
            else transfer(file, position, FETCH_BYTES, consumer.from);
        }), List.of(receiving(consumer, sentBytes)));
    }

    /// A TLS record holds at most 16 KB.
    private ByteBuffer seal(FileChannel file, long position, ByteBuffer plain, ByteBuffer sealed) throws Exception {
        for (plain.clear(); plain.hasRemaining(); ) file.read(plain, position + plain.position());
        sealed.clear();
        for (int at = 0; at < plain.limit(); at += BATCH_BYTES) {
            initCipher(Cipher.ENCRYPT_MODE, ++sealedCount).doFinal(plain.slice(at, BATCH_BYTES), sealed);
        }
        return sealed.flip();
    }

    /// A leader appends a request's batches, and sends them to two followers, which check and append them, and to a
    /// consumer. The CPU of the three replicas counts.
    private Work replicate() throws IOException {
        int requestBytes = CLUSTER_BATCHES * BATCH_BYTES;
        Connection producer = connect(TO_BROKER);
        List<Connection> readers = List.of(connect(TO_READER), connect(TO_READER), connect(TO_READER));
        var steps = new ArrayList<Step>();
        var leader = new Logs(CLUSTER_PARTITIONS);
        ByteBuffer request = ByteBuffer.allocateDirect(requestBytes);
        replicas.add(leader);
        steps.add(() -> {
            leader.append(read(producer.to, request), BATCH_BYTES);
            for (Connection each : readers) leader.sendLast(CLUSTER_BATCHES, BATCH_BYTES, each.from);
        });
        for (Connection each : readers.subList(0, 2)) {
            var follower = new Logs(CLUSTER_PARTITIONS);
            ByteBuffer response = ByteBuffer.allocateDirect(requestBytes);
            replicas.add(follower);
            steps.add(() -> follower.append(read(each.to, response), BATCH_BYTES));
        }
        return new Work(requestBytes, steps, List.of(sending(producer, ByteBuffer.allocateDirect(requestBytes)),
                receiving(readers.getLast(), requestBytes)));
    }

    /// A deserializer takes an array, so each key and value is copied out before it becomes a string.
    private Work consume(int keyBytes, int valueBytes) throws IOException {
        Connection broker = connect(TO_READER);
        ByteBuffer bytes = ByteBuffer.allocateDirect(FETCH_BYTES);
        var checksum = new CRC32C();
        int recordBytes = RECORD_OVERHEAD + keyBytes + valueBytes;
        return new Work(FETCH_BYTES, List.of(() -> {
            checksum.update(read(broker.to, bytes));
            for (int i = 0; i < bytes.limit() / recordBytes; i++) {
                int at = i * recordBytes;
                polled[i % polled.length] = new ConsumerRecord<>("topic", 0, i,
                        keyBytes == 0 ? null : text(bytes, at, keyBytes), text(bytes, at + keyBytes, valueBytes));
            }
        }), List.of(sending(broker, ByteBuffer.allocateDirect(FETCH_BYTES))));
    }

    private static String text(ByteBuffer bytes, int at, int length) {
        byte[] copy = new byte[length];
        bytes.get(at, copy);
        return new String(copy, UTF_8);
    }

    private Cipher initCipher(int mode, long nonce) throws Exception {
        cipher.init(mode, KEY, new GCMParameterSpec(8 * TAG_BYTES, ByteBuffer.allocate(12).putLong(nonce).array()));
        return cipher;
    }

    private Connection connect(SocketBuffers buffers) throws IOException {
        try (var listener = ServerSocketChannel.open()) {
            if (buffers.receiveBytes > 0) listener.setOption(StandardSocketOptions.SO_RCVBUF, buffers.receiveBytes);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var connection = new Connection(SocketChannel.open(listener.getLocalAddress()), listener.accept());
            if (buffers.sendBytes > 0) connection.from.setOption(StandardSocketOptions.SO_SNDBUF, buffers.sendBytes);
            connection.from.setOption(StandardSocketOptions.TCP_NODELAY, true);
            opened.addAll(List.of(connection.from, connection.to));
            return connection;
        }
    }

    private static Step sending(Connection connection, ByteBuffer bytes) {
        return () -> connection.from.write(bytes.clear());
    }

    private static Step receiving(Connection connection, int bytes) {
        ByteBuffer into = ByteBuffer.allocateDirect(bytes);
        return () -> read(connection.to, into);
    }

    private static ByteBuffer read(SocketChannel socket, ByteBuffer into) throws IOException {
        for (into.clear(); into.hasRemaining(); ) {
            if (socket.read(into) < 0) throw new EOFException("the sender has closed its connection");
        }
        return into.flip();
    }

    private static void transfer(FileChannel file, long position, int bytes, SocketChannel socket) throws IOException {
        for (long sent = 0; sent < bytes; ) sent += file.transferTo(position + sent, bytes - sent, socket);
    }

    private void perRecord(String name, int recordBytes, Work work) throws Exception {
        measure(name, "µs of CPU per record", (recordBytes + RECORD_OVERHEAD) / 1e3, work);
    }

    /// @param factor from nanoseconds for each byte to the unit
    private void measure(String name, String unit, double factor, Work work) throws Exception {
        Thread.sleep(REST_MS);
        double[] figures = new double[ROUNDS];
        for (int round = -WARM_UPS; round < ROUNDS; round++) {
            if (!replicas.isEmpty() && replicas.getFirst().appended * BATCH_BYTES > TOPIC_BYTES_KEPT) {
                for (Logs each : replicas) each.empty();
                Thread.sleep(REPLACED_REST_MS);
            }
            double nanosPerByte = round(work);
            if (round >= 0) figures[round] = nanosPerByte * factor;
        }
        while (!opened.isEmpty()) opened.removeLast().close();
        Arrays.sort(figures);
        System.out.printf("%s: %.3f (%.3f to %.3f) %s%n", name, figures[ROUNDS / 2], figures[0], figures[ROUNDS - 1],
                unit);
    }

    /// @return the measured threads' nanoseconds of CPU for each byte
    private double round(Work work) throws Exception {
        long count = Math.ceilDiv(roundBytes, work.stepBytes);
        List<Future<Long>> peers = work.peers.stream().map(each -> repeat(each, count)).toList();
        List<Future<Long>> measured = work.measured.stream().map(each -> repeat(each, count)).toList();
        long nanos = 0;
        for (Future<Long> each : measured) nanos += each.get();
        for (Future<Long> each : peers) each.get();
        return (double) nanos / (count * work.stepBytes);
    }

    /// A thread that fails, as on a full disk, ends the process, because the others would wait for it for ever.
    ///
    /// @return the thread's nanoseconds of CPU
    private Future<Long> repeat(Step step, long count) {
        return threads.submit(() -> {
            long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            try {
                for (long i = 0; i < count; i++) step.take();
            } catch (Exception e) {
                System.err.println("The benchmark failed: " + e);
                System.exit(1);
            }
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos;
        });
    }
}
