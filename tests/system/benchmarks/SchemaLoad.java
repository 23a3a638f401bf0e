import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.wire.batch.SchemaMark;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/// Fills a topic for `schemas.sh`: `SchemaLoad.java BROKERS changes|payments SCHEMA_ID COUNT`. The values follow
/// `changes.avsc`, which is a PostgreSQL table in Debezium's envelope, and `payments.avsc`.
public final class SchemaLoad {
    private static final List<String> COUNTRIES = List.of("DE", "FR", "US", "JP", "BR", "IN", "CZ");
    private static final long FIRST_MS = 1_772_323_200_000L;
    private static final int NULL = 0;
    private static final int PRESENT = 1;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().binaryEncoder(bytes, null);

    void main(String[] args) throws IOException {
        String topic = args[1];
        int schemaId = Integer.parseInt(args[2]);
        int count = Integer.parseInt(args[3]);
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", args[0], "batch.size", "262144"))) {
            for (int i = 0; i < count; i++) {
                bytes.reset();
                if (topic.equals("changes")) change(i);
                else payment(i);
                out.flush();
                byte[] value = SchemaMark.before(schemaId, bytes.toByteArray());
                producer.send(Event.of(topic, ("order-" + i).getBytes(UTF_8), value));
            }
        }
    }

    private void payment(int id) throws IOException {
        out.writeLong(id);
        out.writeString("customer-" + id % 99_991);
        out.writeLong(id % 50_000);
        out.writeString(COUNTRIES.get(id % COUNTRIES.size()));
        out.writeBoolean(true);
    }

    /// Every second change is an update, which has the row twice.
    private void change(int id) throws IOException {
        boolean isUpdate = id % 2 == 1;
        if (isUpdate) row(id, "open");
        else out.writeIndex(NULL);
        row(id, "paid");
        for (String each : List.of("3.3.1.Final", "postgresql", "shop")) out.writeString(each);
        out.writeLong(FIRST_MS + id);
        optional().writeString("false");
        out.writeString("shop");
        optional().writeString("[\"" + 200L * id + "\",\"" + (200L * id + 56) + "\"]");
        finerTimes(id);
        out.writeString("public");
        out.writeString("orders");
        optional().writeLong(id);
        optional().writeLong(200L * id + 56);
        out.writeIndex(NULL);
        out.writeIndex(NULL);
        out.writeString(isUpdate ? "u" : "c");
        optional().writeLong(FIRST_MS + id);
        finerTimes(id);
    }

    private void row(int id, String status) throws IOException {
        optional().writeLong(id);
        out.writeString("customer-" + id % 99_991);
        optional().writeString("customer-" + id % 99_991 + "@example.com");
        out.writeString(COUNTRIES.get(id % COUNTRIES.size()));
        out.writeString(status);
        out.writeInt(1 + id % 9);
        out.writeBytes(BigInteger.valueOf(id % 50_000).toByteArray());
        out.writeBoolean(id % 10 == 0);
        out.writeInt(20_500 + id % 300);
        out.writeLong((FIRST_MS + id) * 1_000);
    }

    private void finerTimes(int id) throws IOException {
        optional().writeLong((FIRST_MS + id) * 1_000);
        optional().writeLong((FIRST_MS + id) * 1_000_000);
    }

    private BinaryEncoder optional() throws IOException {
        out.writeIndex(PRESENT);
        return out;
    }
}
