package moldau.client.engine.producer;

import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ProducerSettings;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;

/// The settings of a producer that count while sending.
///
/// @param grownBatchBytes what a batch may grow to while another of its partition waits before it
/// @param transactionalId null for a producer without transactions
record SendLimits(
        int batchBytes, int grownBatchBytes, long lingerNanos, long bufferBytes, long blockMs, int requestBytes,
        long deliveryNanos, int retries, int underWayMax, short acks, int requestTimeoutMs,
        boolean idempotent, Compression compression, String transactionalId, int transactionTimeoutMs) {
    /// So many batches of a producer a broker remembers, and knows if they come again.
    private static final int REMEMBERED = 5;
    private static final int GROWN_BATCH_BYTES = 128 << 10;

    /// @throws IllegalArgumentException if they contradict each other
    static SendLimits of(Settings s, ProducerEngine.Face face) {
        if (face == ProducerEngine.Face.KAFKA) checkAsKafka(s);
        if (s.get(ProducerSettings.PARTITIONER_RACK_AWARE) && s.get(ProducerSettings.CLIENT_RACK).isBlank()) {
            throw new IllegalArgumentException("partitioner.rack.aware needs to know the rack: set client.rack");
        }
        String acks = s.get(ProducerSettings.ACKS);
        short acksCode = (short) (acks.equals("all") ? -1 : Integer.parseInt(acks));
        Codec codec = Codec.named(s.get(ProducerSettings.COMPRESSION_TYPE));
        Compression compression = switch (codec) {
            case GZIP -> new Compression(codec, s.get(ProducerSettings.COMPRESSION_GZIP_LEVEL));
            case LZ4 -> new Compression(codec, s.get(ProducerSettings.COMPRESSION_LZ4_LEVEL));
            case ZSTD -> new Compression(codec, s.get(ProducerSettings.COMPRESSION_ZSTD_LEVEL));
            case NONE, SNAPPY -> Compression.of(codec);
        };
        return new SendLimits(s.get(ProducerSettings.BATCH_SIZE), grownBatchBytes(s, acksCode),
                lingerMs(s) * 1_000_000,
                s.get(ProducerSettings.BUFFER_MEMORY), s.get(ProducerSettings.MAX_BLOCK_MS),
                s.get(ProducerSettings.MAX_REQUEST_SIZE),
                deliveryMs(s) * 1_000_000, s.get(ProducerSettings.RETRIES),
                s.get(ProducerSettings.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION), acksCode,
                s.get(ConnectionSettings.REQUEST_TIMEOUT_MS),
                isIdempotent(s, acksCode), compression, s.find(ProducerSettings.TRANSACTIONAL_ID).orElse(null),
                s.get(ProducerSettings.TRANSACTION_TIMEOUT_MS));
    }

    /// A partition that is behind catches up with fewer, larger batches, and no record waits longer for it. Whoever
    /// names a size gets that one; so does who wants no answers, and would not hear that a topic takes less.
    private static int grownBatchBytes(Settings s, short acks) {
        int batchBytes = s.get(ProducerSettings.BATCH_SIZE);
        if (s.isGiven(ProducerSettings.BATCH_SIZE) || acks == 0) return batchBytes;
        return Math.max(batchBytes, Math.min(GROWN_BATCH_BYTES, s.get(ProducerSettings.MAX_REQUEST_SIZE) / 2));
    }

    /// Whether the settings promise that the records of a partition are stored in the order in which they were sent.
    boolean keepsOrder() {
        return idempotent || underWayMax == 1;
    }

    /// Whether a batch that a broker has got can be sent again.
    boolean mayRetry() {
        return acks != 0 && retries > 0;
    }

    /// As Kafka: idempotence that nobody asked for gives way to who wants fewer acks or no retries, and so plainly
    /// wants less. More requests in flight are a wish for speed, which must not cost the order unnoticed.
    private static boolean isIdempotent(Settings s, short acks) {
        String against = !s.get(ProducerSettings.ENABLE_IDEMPOTENCE) ? "enable.idempotence=false"
                : acks != -1 ? "acks=" + acks : s.get(ProducerSettings.RETRIES) == 0 ? "retries=0" : null;
        if (against != null && s.find(ProducerSettings.TRANSACTIONAL_ID).isPresent()) {
            throw new IllegalArgumentException("transactional.id needs idempotence, which " + against
                    + " rules out: leave one of the two out");
        }
        if (!s.get(ProducerSettings.ENABLE_IDEMPOTENCE)) return false;
        if (against != null && s.isGiven(ProducerSettings.ENABLE_IDEMPOTENCE)) {
            throw new IllegalArgumentException("enable.idempotence needs acks=all and retries above 0, not " + against);
        }
        if (against == null) checkUnderWay(s);
        return against == null;
    }

    private static void checkUnderWay(Settings s) {
        int underWayMax = s.get(ProducerSettings.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
        if (underWayMax > REMEMBERED) {
            throw new IllegalArgumentException("max.in.flight.requests.per.connection=" + underWayMax
                    + " is more than the " + REMEMBERED + " that idempotence allows: lower it, or set"
                    + " enable.idempotence=false and accept that records may come twice or out of order");
        }
    }

    /// What Kafka's producer refuses besides. The plain one does as it is told there, since nothing is lost by it.
    private static void checkAsKafka(Settings s) {
        if (deliveryMs(s) < oneTryMs(s)) {
            throw new IllegalArgumentException("delivery.timeout.ms=" + deliveryMs(s) + " is less than linger.ms and"
                    + " request.timeout.ms together, " + oneTryMs(s) + ": raise it, or lower those");
        }
        if (s.get(ProducerSettings.ENABLE_IDEMPOTENCE)) checkUnderWay(s);
        if (s.get(ProducerSettings.TRANSACTION_TWO_PHASE_COMMIT_ENABLE)
                && s.isGiven(ProducerSettings.TRANSACTION_TIMEOUT_MS)) {
            throw new IllegalArgumentException("With transaction.two.phase.commit.enable a transaction has no timeout:"
                    + " remove transaction.timeout.ms");
        }
    }

    /// The default leaves a record the time to linger and to be tried once.
    private static long deliveryMs(Settings s) {
        int deliveryMs = s.get(ProducerSettings.DELIVERY_TIMEOUT_MS);
        return s.isGiven(ProducerSettings.DELIVERY_TIMEOUT_MS) ? deliveryMs : Math.max(deliveryMs, oneTryMs(s));
    }

    private static long oneTryMs(Settings s) {
        return Math.min(Integer.MAX_VALUE, lingerMs(s) + s.get(ConnectionSettings.REQUEST_TIMEOUT_MS));
    }

    private static long lingerMs(Settings s) {
        return Math.min(s.get(ProducerSettings.LINGER_MS), Integer.MAX_VALUE);
    }
}
