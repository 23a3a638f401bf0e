package moldau.streams.engine.snapshot;

import static moldau.streams.engine.snapshot.OneStore.CHANGELOG;
import static moldau.streams.engine.snapshot.OneStore.TASK;
import static moldau.streams.engine.snapshot.OneStore.WORD;
import static moldau.streams.engine.snapshot.OneStore.store;
import static moldau.streams.engine.snapshot.OneStore.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import moldau.client.TopicPartition;
import moldau.streams.engine.task.StoreDamage;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store goes from one directory to another over a line that breaks and spoils bytes.
@Tag("long")
@Tag("libraries")
class SnapshotLineTest {
    private static final int KEYS = 1_500;
    /// What a break costs beyond the files: the handshake, the offer, and the TLS record that it tears.
    private static final long BREAK_BYTES = 5_000 + (16 << 10);
    private static final MemberCertificate GIVER = new MemberCertificate();
    private static final MemberCertificate TAKER = new MemberCertificate();

    @TempDir
    private Path home;

    private StreamTask source;
    private SnapshotServer server;
    private SnapshotFolder folder;
    private final KeptProof proof = new KeptProof();
    /// What came over the line in the last call.
    private final ByteArrayOutputStream heard = new ByteArrayOutputStream();

    private String expected = GIVER.fingerprint();

    /// In place of the brokers, which keep the token of a user who may read the changelog.
    private static final class KeptProof implements ReadProof {
        volatile UnaryOperator<String> kept = token -> token;
        private volatile String token;

        @Override
        public void leave(TaskId task, Collection<TopicPartition> changelogs, String left) {
            token = kept.apply(left);
        }

        @Override
        public boolean isThere(TaskId task, Collection<TopicPartition> changelogs, String wanted) {
            return changelogs.equals(List.of(CHANGELOG)) && wanted.equals(token);
        }

        @Override
        public void remove(TaskId task) {
            token = null;
        }
    }

    private StreamTask task(String instance) {
        return OneStore.task(home.resolve(instance));
    }

    @BeforeEach
    void start() throws IOException {
        source = task("giver");
        source.activate(0);
        for (int key = 0; key < KEYS; key++) store(source).put(key, value(key));
        source.logged(Map.of(CHANGELOG, KEYS - 1L));
        store(source).put(0, "not committed");
        server = new SnapshotServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), GIVER, proof, -1);
        server.serve(Thread::new, new SnapshotSource() {
            @Override
            public boolean isMember(String key) {
                return key.equals(TAKER.fingerprint());
            }

            @Override
            public List<OpenStore> stores(TaskId task) {
                return OneStore.open(source);
            }
        }, new SnapshotFolder(home.resolve("giver")));
        folder = new SnapshotFolder(home.resolve("taker"));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        source.close(false);
        new SnapshotFolder(home.resolve("giver")).close();
        assertFalse(Files.exists(home.resolve("giver").resolve(SnapshotFolder.NAME)), "snapshots are left behind");
    }

    /// One call, through a relay that ends the line or spoils a byte when so many have come.
    private SnapshotOffer fetch(MemberCertificate own, long faultAt, boolean spoils) throws Exception {
        heard.reset();
        Thread relay = null;
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SnapshotFetch fetch = new SnapshotFetch(own, proof)) {
            relay = Thread.ofPlatform().start(() -> relay(listener, faultAt, spoils));
            SnapshotOffer offer = fetch.ask(
                    (InetSocketAddress) listener.getLocalSocketAddress(), expected, TASK, List.of(CHANGELOG));
            fetch.take(offer, folder.incoming(TASK), _ -> { });
            return offer;
        } finally {
            if (relay != null) relay.join();
        }
    }

    private void relay(ServerSocket listener, long faultAt, boolean spoils) {
        try (Socket near = listener.accept(); Socket far = new Socket(InetAddress.getLoopbackAddress(),
                server.port())) {
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            Thread.ofPlatform().start(() -> {
                try (far) {
                    near.getInputStream().transferTo(far.getOutputStream());
                } catch (IOException _) {
                    // The line has ended.
                }
            });
            InputStream in = far.getInputStream();
            byte[] piece = new byte[8_192];
            for (int count; (count = in.read(piece)) >= 0; ) {
                long at = faultAt - heard.size();
                boolean isHit = at >= 0 && at < count;
                if (isHit && spoils) piece[(int) at] ^= 1;
                heard.write(piece, 0, count);
                near.getOutputStream().write(piece, 0, isHit && !spoils ? (int) at : count);
                if (isHit && !spoils) return;
            }
        } catch (IOException _) {
            // The line has ended.
        }
    }

    private void mustBeWhole() {
        StreamTask copy = task("taker");
        assertEquals(KEYS - 1, copy.changelogs().getFirst().lastOffset());
        for (int key = 0; key < KEYS; key++) assertEquals(value(key), store(copy).get(key));
        copy.close(true);
    }

    @Test
    void anOfferMustHaveLeaderEpochs() throws IOException {
        var offer = new SnapshotOffer(List.of(new SnapshotOffer.Store("s", "s", "id", 9, 7, List.of())));
        byte[] bytes = offer.write();

        assertEquals(offer, SnapshotOffer.read(bytes));
        assertThrows(IOException.class, () -> SnapshotOffer.read(Arrays.copyOf(bytes, bytes.length - Integer.BYTES)));
    }

    @Test
    void idleConnectionsDoNotKeepAMemberOut() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) idle.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
            folder.sync(TASK, folder.install(TASK, fetch(TAKER, Long.MAX_VALUE, false)));
        } finally {
            for (Socket each : idle) each.close();
        }
        mustBeWhole();
    }

    @Test
    void aLineThatBreaksAnywhereGoesOnWhereItWas() throws Exception {
        Random random = new Random(1);
        long sent = 0;
        int breaks = 0;
        SnapshotOffer offer = null;
        // First within the handshake and the offer, then within the files.
        for (long faultAt = 0; offer == null; faultAt += random.nextInt(faultAt < 3_000 ? 1_500 : 100_000)) {
            try {
                offer = fetch(TAKER, faultAt, false);
            } catch (IOException _) {
                breaks++;
            }
            sent += Math.min(faultAt, heard.size());
        }
        assertTrue(breaks > 8, "breaks: " + breaks);
        assertTrue(sent < offer.bytes() + breaks * BREAK_BYTES, sent + " were sent for " + offer.bytes());
        folder.sync(TASK, folder.install(TASK, offer));
        folder.recover(List.of(TASK));
        mustBeWhole();
    }

    @Test
    void whatIsSpoiledOnTheLineOrOnTheDiskIsFetchedAgain() throws Exception {
        assertThrows(IOException.class, () -> fetch(TAKER, 100_000, true));
        SnapshotOffer offer = fetch(TAKER, -1, false);
        Path table = offer.stores().getFirst().files().stream().filter(each -> each.bytes() > 100_000)
                .map(each -> folder.incoming(TASK).resolve("rocksdb/s").resolve(each.path())).findFirst().orElseThrow();
        byte[] right = Files.readAllBytes(table);
        byte[] spoiled = right.clone();
        spoiled[50_000] ^= 1;
        Files.write(table, spoiled);
        Path stray = Files.write(table.resolveSibling("000099.log"), spoiled);

        offer = fetch(TAKER, -1, false);

        assertArrayEquals(right, Files.readAllBytes(table));
        assertFalse(Files.exists(stray));
        assertFalse(heard.toString(StandardCharsets.ISO_8859_1).contains(WORD), "others can read it");
        folder.install(TASK, offer);
        mustBeWhole();
    }

    @Test
    void aStoreThatMayNotHaveReachedTheDiskIsDeletedAtTheNextStart() throws Exception {
        folder.install(TASK, fetch(TAKER, -1, false));

        folder.recover(List.of(TASK));

        StreamTask copy = task("taker");
        assertEquals(-1, copy.changelogs().getFirst().lastOffset());
        copy.close(true);
    }

    @Test
    void oneWhoIsNoMemberGetsNothing() {
        assertThrows(IOException.class, () -> fetch(new MemberCertificate(), -1, false));
        mustHaveGotNothing();
    }

    private void mustHaveGotNothing() {
        assertFalse(Files.exists(folder.incoming(TASK)));
        assertTrue(heard.size() < 4_000, "more than a handshake came: " + heard.size());
    }

    @Test
    void nothingIsTakenFromAnInstanceWithAnotherCertificate() {
        expected = TAKER.fingerprint();
        String said = assertThrows(IOException.class, () -> fetch(TAKER, -1, false)).getMessage();
        assertTrue(said.contains("member of the group"), said);
        mustHaveGotNothing();
    }

    @Test
    void aMemberGetsNothingWithoutItsOwnProofThatItMayReadTheChangelog() {
        for (UnaryOperator<String> kept : List.<UnaryOperator<String>>of(_ -> null,
                _ -> ReadProof.token(new UUID(0, 0), TAKER.fingerprint()),
                token -> token.replace(TAKER.fingerprint(), GIVER.fingerprint()))) {
            proof.kept = kept;
            String said = assertThrows(IOException.class, () -> fetch(TAKER, -1, false)).getMessage();
            assertTrue(said.contains("may read [" + CHANGELOG + "]"), said);
            mustHaveGotNothing();
        }
    }

    @Test
    void aCorruptFileIsNotSentAndItsTaskHearsOfIt() throws IOException {
        source.files().get("s").snapshot(home.resolve("flushed"));
        StoreDamage.flipBit(StoreDamage.largest(home.resolve("giver"), ".sst"));
        assertThrows(IOException.class, () -> fetch(TAKER, -1, false));
        assertNotNull(source.corruption());
    }

    @Test
    void anOfferNamesNoFileOutsideOfItsStore() {
        for (String path : List.of("../x", "/x", "a/../../x", "")) {
            var offer = new SnapshotOffer(List.of(
                    new SnapshotOffer.Store("s", "s", "id", 0, 0, List.of(new SnapshotOffer.File(path, 1)))));
            assertThrows(IOException.class, () -> SnapshotOffer.read(offer.write()), path);
        }
    }

    @Test
    void whatIsSentKeepsToItsRate() {
        ByteAllowance allowance = new ByteAllowance(1_000, 0);
        assertEquals(100_000_000, allowance.take(100, 0));
        assertEquals(200_000_000, allowance.take(100, 0));
        assertTrue(allowance.take(1_000, 60_000_000_000L) > 900_000_000, "a pause is not saved up");
    }
}
