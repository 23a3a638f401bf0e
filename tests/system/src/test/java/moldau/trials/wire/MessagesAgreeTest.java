package moldau.trials.wire;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import moldau.wire.Message;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every api, record and embedded message at every version, against Apache Kafka's classes.
@Tag("long")
class MessagesAgreeTest {
    private static final int MESSAGES_PER_VERSION = 200;
    private static final int CHANGED_PER_VERSION = 60;
    /// How Apache's converters and ours show records: by their size, by their bytes.
    private static final Pattern RECORDS =
            Pattern.compile("\"(unalignedRecords|records)(SizeInBytes)?\":(\"[^\"]*\"|[0-9]+|null)");

    static List<Ours> all() throws NoSuchMethodException {
        return Ours.all();
    }

    @Test
    void nothingIsMissing() throws NoSuchMethodException {
        assertEquals(277, all().size());
    }

    @ParameterizedTest
    @MethodSource("all")
    void bothSidesReadTheSameBytesAsTheSameValuesAndWriteThemBack(Ours ours) throws Exception {
        Apache apache = Apache.of(ours.name());
        assertEquals(apache.versionMin(), ours.versionMin());
        assertEquals(apache.versionMax(), ours.versionMax());

        for (int version = ours.versionMin(); version <= ours.versionMax(); version++) {
            for (int i = 0; i < MESSAGES_PER_VERSION; i++) {
                long seed = version * 1_000_003L + i;
                agree(ours, apache, version, RandomStruct.bytes(apache.schema(version), seed));
            }
        }
    }

    /// Apache Kafka's parser decides what brokers and clients may get away with, in requests and in responses.
    @ParameterizedTest
    @MethodSource("all")
    void whateverApacheReadsOfChangedBytesWeReadToo(Ours ours) throws Exception {
        Apache apache = Apache.of(ours.name());
        for (int version = ours.versionMin(); version <= ours.versionMax(); version++) {
            var random = new Random(version);
            for (int i = 0; i < CHANGED_PER_VERSION; i++) {
                ByteBuffer whole = RandomStruct.bytes(apache.schema(version), random.nextLong());
                ByteBuffer bytes = ByteBuffer.allocate(whole.remaining() + 4).put(whole).clear();
                // Tagged fields and their counts are at the end.
                int at = random.nextBoolean() ? random.nextInt(bytes.limit())
                        : Math.max(0, bytes.limit() - 5 - random.nextInt(12));
                bytes.put(at, (byte) (random.nextInt(7) - 3));
                if (!isReadBy(apache, bytes, version)) continue;
                int read = version;
                assertDoesNotThrow(() -> ours.readStart(bytes, read), "version " + version + ", message " + i);
            }
        }
    }

    private static boolean isReadBy(Apache apache, ByteBuffer bytes, int version) throws ReflectiveOperationException {
        try {
            apache.read(bytes, version);
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }

    /// The one tagged struct that may be null, which the schemas describe wrongly.
    @Test
    void aTaggedStructThatMayBeNullAgrees() throws Exception {
        Apache apache = Apache.of("ConsumerGroupMemberMetadataValue");
        Ours ours = all().stream().filter(it -> it.name().startsWith("ConsumerGroupMemberM"))
                .filter(it -> it.name().endsWith("Value")).findFirst().orElseThrow();
        var theirs = new ConsumerGroupMemberMetadataValue().setInstanceId(null).setRackId("r");

        agree(ours, apache, 0, Apache.write(theirs, 0));
        agree(ours, apache, 0, Apache.write(theirs.setClassicMemberMetadata(null), 0));
        agree(ours, apache, 0, Apache.write(theirs.setClassicMemberMetadata(
                new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                        .setSessionTimeoutMs(7)), 0));
    }

    private static void agree(Ours ours, Apache apache, int version, ByteBuffer bytes)
            throws ReflectiveOperationException {
        var theirs = apache.read(bytes, version);
        Message mine = ours.read(bytes, version);

        ByteBuffer theirBytes = Apache.write(theirs, version);
        ByteBuffer myBytes = Ours.write(mine, version);

        assertEquals(theirBytes, myBytes, () -> "version " + version + ": " + mine);
        String theirJson = apache.json(theirs, version);
        String myJson = Ours.json(mine, version);
        if (!theirJson.equals(myJson)) assertEquals(values(theirJson), values(myJson));
        assertEquals(theirs, apache.read(myBytes, version), "Apache reads what we wrote");
        assertEquals(mine, ours.read(theirBytes, version), "we read what Apache wrote");
    }

    private static String values(String json) {
        return RECORDS.matcher(json).replaceAll("\"$1\":0");
    }

    /// What a version lacks is dropped or refused by both alike.
    @ParameterizedTest
    @MethodSource("all")
    void bothSidesDropAndRefuseTheSameAtOlderVersions(Ours ours) throws Exception {
        Apache apache = Apache.of(ours.name());
        for (int from = ours.versionMin(); from <= ours.versionMax(); from++) {
            for (int i = 0; i < 20; i++) {
                ByteBuffer bytes = RandomStruct.bytes(apache.schema(from), 7_000_003L * from + i);
                var theirs = apache.read(bytes, from);
                Message mine = ours.read(bytes, from);
                for (int to = ours.versionMin(); to <= ours.versionMax(); to++) {
                    ByteBuffer theirBytes = Apache.writeIfPossible(theirs, to);
                    ByteBuffer myBytes = Ours.writeIfPossible(mine, to);
                    if ((theirBytes == null) != (myBytes == null)) fail(from + " to " + to + ": " + mine);
                }
            }
        }
    }

    /// Nullable fields are null by default with us, empty with Apache: the one difference.
    @ParameterizedTest
    @MethodSource("all")
    void defaultsAreTheSame(Ours ours) throws Exception {
        Apache apache = Apache.of(ours.name());
        for (int version = ours.versionMin(); version <= ours.versionMax(); version++) {
            String theirs = values(apache.json(apache.fresh(), version));
            String mine = values(Ours.json(ours.fallback(), version));
            if (Apache.writeIfPossible(apache.fresh(), version) != null) {
                assertNotNull(Ours.writeIfPossible(ours.fallback(), version));
            }
            assertTrue(theirs.equals(mine) || pattern(mine).matcher(theirs).matches(), mine + "\n"
                    + theirs);
        }
    }

    private static Pattern pattern(String mine) {
        return Pattern.compile(Pattern.quote(mine).replace("null",
                "\\E(null|\"\"|\\[\\]|\\{.*\\})\\Q"));
    }
}
