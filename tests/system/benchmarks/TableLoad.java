import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.wire.batch.SchemaMark;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/// Fills a topic for `tables.sh`: `TableLoad.java BROKERS TOPIC SCHEMA_ID COUNT STEP`. The records have one random key
/// of every STEP. Their values follow `orders.avsc`, and are random so that Parquet cannot compress them better than
/// real ones.
public final class TableLoad {
    private static final List<String> COUNTRIES = List.of("DE", "FR", "US", "JP", "BR", "IN", "CZ");
    private static final long FIRST_MS = 1_772_323_200_000L;
    private static final int PRESENT = 1;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().binaryEncoder(bytes, null);

    void main(String[] args) throws IOException {
        int schemaId = Integer.parseInt(args[2]);
        long count = Long.parseLong(args[3]);
        long step = Long.parseLong(args[4]);
        var random = new SplittableRandom();
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", args[0], "batch.size", "262144"))) {
            for (long first = 0; first < count * step; first += step) {
                long id = first + random.nextLong(step);
                byte[] value = SchemaMark.before(schemaId, order(id, random));
                producer.send(Event.of(args[1], ("order-" + id).getBytes(UTF_8), value));
            }
        }
    }

    private byte[] order(long id, SplittableRandom random) throws IOException {
        String customer = "customer-" + random.nextInt(1_000_000);
        bytes.reset();
        out.writeLong(id);
        out.writeString(customer);
        out.writeIndex(PRESENT);
        out.writeString(customer + "@example.com");
        out.writeString(COUNTRIES.get(random.nextInt(COUNTRIES.size())));
        out.writeString(HexFormat.of().toHexDigits(random.nextLong()) + HexFormat.of().toHexDigits(random.nextInt()));
        out.writeInt(random.nextInt(1, 10));
        out.writeBytes(BigInteger.valueOf(random.nextInt(100_000)).toByteArray());
        out.writeDouble(random.nextInt(100_000) / 1_000.0);
        out.writeBoolean(random.nextInt(10) > 0);
        out.writeLong(FIRST_MS + id * 10 + random.nextInt(10));
        out.flush();
        return bytes.toByteArray();
    }
}
