package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Network.Connection;
import moldau.base.fault.Planted;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Spec;
import moldau.base.tls.TlsIdentity;
import moldau.base.tls.TlsIdentity.ClientCertificate;
import moldau.base.tls.TlsNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Who is let in by certificate, who is not, and what both ends say about it.
final class HandshakeTest {
    private static final Authority OURS = new Authority("CN=Ours");
    private static final Authority STRANGERS = new Authority("CN=Strangers");
    private static final Spec NODE = Spec.of("CN=node", "127.0.0.1");
    private static final int RECORD_BYTES = 16 << 10;

    private final OsStage stage = new OsStage();
    private volatile String atListener = "";
    private volatile String atClient = "";
    private volatile String certified = "";

    @AfterEach
    void close() {
        stage.close();
    }

    @Test
    void aCertificateOfTheAuthorityWeTrustIsGood() {
        meet(key(OURS, NODE), ClientCertificate.NONE, Map.of());

        assertEquals("open", atClient);
        assertEquals("", certified);
    }

    @Test
    void anExpiredCertificateIsRefused() {
        meet(key(OURS, NODE.expired()), ClientCertificate.NONE, Map.of());

        assertTrue(atClient.startsWith("its certificate has expired"), atClient);
        assertTrue(atListener.startsWith("it rejected the local certificate"), atListener);
    }

    @Test
    void aCertificateOfStrangersIsRefused() {
        meet(key(STRANGERS, NODE), ClientCertificate.NONE, Map.of());

        assertTrue(atClient.startsWith("its certificate was not issued by a CA in the local truststore"), atClient);
    }

    @Test
    void aCertificateForAnotherHostIsRefusedUnlessNamesDoNotMatter() {
        var elsewhere = key(OURS, Spec.of("CN=node", "10.9.8.7"));

        meet(elsewhere, ClientCertificate.NONE, Map.of());
        assertTrue(atClient.contains("127.0.0.1"), atClient);

        meet(elsewhere, ClientCertificate.NONE, Map.of("ssl.endpoint.identification.algorithm", ""));
        assertEquals("open", atClient);
    }

    @Test
    void aClientShowsItsCertificateWhereOneIsRequired() {
        meet(key(OURS, NODE), ClientCertificate.REQUIRED, key(OURS, Spec.of("CN=alice,O=Works")));
        assertEquals("CN=alice,O=Works", certified);

        meet(key(OURS, NODE), ClientCertificate.REQUIRED, key(STRANGERS, Spec.of("CN=alice")));
        assertTrue(atListener.startsWith("it presented no certificate from a CA in the local truststore"), atListener);

        meet(key(OURS, NODE), ClientCertificate.REQUIRED, Map.of());
        assertTrue(atListener.startsWith("it presented no certificate from a CA in the local truststore"), atListener);
    }

    @Test
    void aBugInAHandshakeEndsOnlyItsConnection() {
        var world = stage.world();
        var bugs = new CopyOnWriteArrayList<Throwable>();
        var planted = new Planted("at the end of the handshake");
        var identity = TlsIdentity.read(Settings.parse(SecuritySettings.TABLE, key(OURS, NODE)).orThrow(),
                world::file, ClientCertificate.NONE);
        var listening = new TlsNetwork(world.network(), world.clock(), world.work(), identity, new TlsNetwork.Failed() {
            @Override
            public void handshakeFailed(Endpoint peer, String why) {}

            @Override
            public boolean containsBug(Throwable bug) {
                return bugs.add(bug);
            }
        });
        Loop loop = world.loops().data(0);
        Network.Listener listener = listening.listen(new Endpoint("127.0.0.1", 0), new Loop[] {loop}, _ -> {
            if (bugs.isEmpty()) throw planted;
            atListener = "open";
            return new End(false);
        });

        network(Map.of(), ClientCertificate.NONE).connect(listener.endpoint(), loop, new End(true));
        stage.until(() -> !bugs.isEmpty());
        network(Map.of(), ClientCertificate.NONE).connect(listener.endpoint(), loop, new End(true));
        stage.until(() -> atListener.equals("open"));

        assertEquals(List.of(planted), bugs);
        listener.close();
    }

    /// The engine wants room for a record's padding too. OpenSSL's full records have some in TLS 1.3, and the JDK's
    /// only with a block cipher.
    @Test
    void aFullRecordMayFollowTheHandshakeAtOnce() {
        var settings = new HashMap<>(key(OURS, NODE));
        settings.put("ssl.enabled.protocols", "TLSv1.2");
        settings.put("ssl.cipher.suites", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256");
        Network network = network(settings, ClientCertificate.NONE);
        Loop loop = stage.world().loops().data(0);
        var ends = new CopyOnWriteArrayList<Eager>();
        Network.Listener listener = network.listen(new Endpoint("127.0.0.1", 0), new Loop[] {loop}, _ -> {
            ends.add(new Eager(RECORD_BYTES));
            return ends.getLast();
        });

        // The second connection resumes the session, so that the client has the last word of the handshake.
        for (int i = 1; i <= 2; i++) {
            var client = new Eager(RECORD_BYTES);
            ends.add(client);
            network.connect(listener.endpoint(), loop, client);
            int count = 2 * i;
            stage.until(() -> ends.stream().filter(Eager::isDone).count() == count);
        }
        for (Eager each : ends) assertEquals(RECORD_BYTES, each.receivedBytes, each.trouble);
        listener.close();
    }

    /// In TLS 1.3 the client's handshake ends first, so its data arrives while a worker still checks its certificate.
    @Test
    void aLargeRequestMayFollowTheClientsCertificateAtOnce() {
        int bytes = 8 * RECORD_BYTES;
        Network network = network(key(OURS, NODE), ClientCertificate.REQUIRED);
        Loop loop = stage.world().loops().data(0);
        var server = new Eager(bytes);
        var client = new Eager(bytes);
        Network.Listener listener = network.listen(new Endpoint("127.0.0.1", 0), new Loop[] {loop}, _ -> server);

        network.connect(listener.endpoint(), loop, client);
        stage.until(() -> server.isDone() && client.isDone());

        assertEquals(List.of(bytes, bytes), List.of(server.receivedBytes, client.receivedBytes));
        listener.close();
    }

    /// Sends its bytes as soon as it can, and counts what the other end sends.
    private static final class Eager implements Connection.Events {
        final int bytes;
        volatile int receivedBytes;
        volatile String trouble;

        Eager(int bytes) {
            this.bytes = bytes;
        }

        boolean isDone() {
            return receivedBytes == bytes || trouble != null;
        }

        @Override
        public void onOpen(Connection it) {
            it.send(ByteBuffer.allocate(bytes));
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            receivedBytes += borrowed.remaining();
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            trouble = it.trouble();
        }
    }

    /// Lets a client come to a listener and waits until both know what became of it.
    private void meet(Map<String, String> listens, ClientCertificate asked, Map<String, String> connects) {
        atListener = "";
        atClient = "";
        certified = "";
        Loop loop = stage.world().loops().data(0);
        Network.Listener listener = network(listens, asked).listen(
                new Endpoint("127.0.0.1", 0), new Loop[] {loop}, _ -> new End(false));
        network(connects, ClientCertificate.NONE).connect(listener.endpoint(), loop, new End(true));
        boolean mayFail = asked == ClientCertificate.REQUIRED;
        stage.until(() -> mayFail ? !certified.isEmpty() || !atListener.isEmpty() : !atClient.isEmpty());
        if (atClient.startsWith("its certificate has")) stage.until(() -> !atListener.isEmpty());
        listener.close();
    }

    private Network network(Map<String, String> keys, ClientCertificate asked) {
        var given = new HashMap<>(keys);
        given.put("ssl.truststore.type", "PEM");
        given.put("ssl.truststore.certificates", OURS.pem());
        Settings settings = Settings.parse(SecuritySettings.TABLE, given).orThrow();
        var world = stage.world();
        return new TlsNetwork(world.network(), world.clock(), world.work(),
                TlsIdentity.read(settings, world::file, asked), (_, why) -> atListener = why);
    }

    private static Map<String, String> key(Authority authority, Spec wish) {
        var issued = authority.issue(wish);
        return Map.of("ssl.keystore.type", "PEM", "ssl.keystore.key", issued.keyPem(),
                "ssl.keystore.certificate.chain", issued.certificatePem());
    }

    private final class End implements Connection.Events {
        private final boolean isClient;

        End(boolean isClient) {
            this.isClient = isClient;
        }

        @Override
        public void onOpen(Connection it) {
            if (isClient) atClient = "open";
            else certified = it.certifiedName();
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {}

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            if (isClient && reason == Connection.Reason.UNSAFE) atClient = it.trouble();
        }
    }
}
