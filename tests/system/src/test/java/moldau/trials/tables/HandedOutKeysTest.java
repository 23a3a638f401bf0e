package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.ObjectStore;
import moldau.base.settings.Secret;
import moldau.records.json.PlainJson;
import moldau.s3.S3Buckets;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.MinioServer;
import org.apache.iceberg.rest.credentials.Credential;
import org.apache.iceberg.rest.credentials.ImmutableCredential;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A catalog hands out keys for each table's folder, and MinIO enforces them.
@Tag("long")
@Tag("services")
class HandedOutKeysTest {
    private static final Path READER = Path.of("src/test/python/read_tables.py").toAbsolutePath();
    private static final String RUN = "run clicks --until-caught-up";
    private static final String OF_S3_TABLES = "a1b2--table-s3";
    private static final int PART_BYTES = 5 << 20;

    private static MinioKeys minio;

    @TempDir
    Path home;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        minio = new MinioKeys(data);
        minio.createBuckets("lake", OF_S3_TABLES);
    }

    @AfterAll
    static void stop() {
        if (minio != null) minio.close();
    }

    @Test
    void eachTableIsWrittenWithItsOwnKeyAndNoSetting() throws Exception {
        try (var user = new CatalogUser(home, "s3://lake/each")) {
            user.catalog.lendBy((table, load) -> load.addAllConfig(address()).addAllConfig(keyFor("s3://lake/other"))
                    .addCredential(credential("s3://lake", keyFor("s3://lake/other")))
                    .addCredential(credential(table + "/data/", keyFor(table + "/data")))
                    .addCredential(credential(table, keyFor(table + "/metadata"))));
            for (String topic : List.of("clicks", "views", "views")) user.send(topic);

            Program writer = user.table("run clicks views --until-caught-up").endsWith(0);

            assertEquals("", writer.err());
            assertEquals(List.of(1, 2), rowsInPyIceberg(user, "clicks", "views"));
        }
    }

    @Test
    void aKeyThatEndsDuringARoundIsRenewedInThatRound() throws Exception {
        String table = "s3://lake/ending/kafka/clicks";
        Map<String, String> expired = keyFor(table);
        minio.expireKeys();
        // A request is repeated only once, so the time of this key has to keep the writer from trying it.
        Map<String, String> aged = keyFor("s3://lake/other");
        aged.put("s3.session-token-expires-at-ms", Long.toString(System.currentTimeMillis()));
        var first = new ConcurrentLinkedQueue<>(List.of(aged, expired));
        try (var user = new CatalogUser(home, "s3://lake/ending")) {
            user.catalog.lendBy((_, load) -> load.addAllConfig(address())
                    .addAllConfig(first.isEmpty() ? keyFor(table) : first.remove()));
            user.send("clicks");

            assertEquals("", user.table(RUN).endsWith(0).prints("1 row from").err());
        }
    }

    @Test
    void anUploadInPartsOutlivesItsFirstKey() {
        var lender = new AccessKey.Lender() {
            private Map<String, String> key = HandedOutKeysTest.keyFor("s3://lake/parts");

            @Override
            public AccessKey keyFor(String location) {
                return new AccessKey(key.get("s3.access-key-id"), new Secret(key.get("s3.secret-access-key")),
                        new Secret(key.get("s3.session-token")));
            }

            @Override
            public void hasExpired(String location) {
                key = HandedOutKeysTest.keyFor("s3://lake/parts");
            }
        };
        var bucket = new ObjectStore.Bucket("lake", "us-east-1", minio.endpoint(), true, null, null, null, null,
                PART_BYTES, 60_000, 30_000);
        try (ObjectStore store = new S3Buckets().open(bucket, lender);
                ObjectStore.Upload upload = store.upload("parts/file")) {
            upload.write(ByteBuffer.allocate(2 * PART_BYTES));
            minio.expireKeys();
            upload.write(ByteBuffer.allocate(1));
            upload.finish();

            assertEquals(Map.of("parts/file", 2L * PART_BYTES + 1), store.sizesBelow("parts/"));
        }
    }

    @Test
    void theUsersOwnCredentialsComeFirst() throws Exception {
        try (var user = new CatalogUser(home, "s3://lake/own")) {
            user.send("clicks");

            user.table(RUN, "AWS_ENDPOINT_URL=" + minio.endpoint(), "AWS_ACCESS_KEY_ID=" + MinioServer.ACCESS_KEY,
                    "AWS_SECRET_ACCESS_KEY=" + MinioServer.SECRET_KEY).endsWith(0).prints("1 row from");

            assertFalse(user.catalog.served().stream()
                    .anyMatch(each -> each.headers().containsKey("X-Iceberg-Access-Delegation")));
        }
    }

    @Test
    void snapshotsExpireInS3TablesWithoutAListingOrADeletion() throws Exception {
        Map<String, String> key = minio.keyFor("s3://" + OF_S3_TABLES, "\"s3:GetObject\", \"s3:PutObject\"");
        String id = key.get("s3.access-key-id");
        String secret = key.get("s3.secret-access-key");
        String token = key.get("s3.session-token");
        try (var user = new CatalogUser(home, "s3://" + OF_S3_TABLES)) {
            user.catalog.guardBy(new SignatureCheck("us-east-1/s3tables", id, secret, token));
            user.set("catalog.rest.auth.type=sigv4", "catalog.rest.signing-name=s3tables",
                    "catalog.warehouse=arn:aws:s3tables:us-east-1:111122223333:bucket/analytics",
                    "catalog.s3.endpoint=" + minio.endpoint());
            user.send("clicks");
            Program writer = user.table("run clicks --interval 200ms --keep-snapshots 1s", "AWS_REGION=us-east-1",
                    "AWS_ACCESS_KEY_ID=" + id, "AWS_SECRET_ACCESS_KEY=" + secret, "AWS_SESSION_TOKEN=" + token);
            writer.prints("1 row from");
            user.send("clicks");

            Await.until(() -> "an expiry by " + writer, () -> !writer.err().isEmpty()
                    || user.catalog.served().stream().anyMatch(each -> each.body().contains("remove-snapshots")));
            user.send("clicks");

            assertEquals("", writer.prints("3 rows from").err());
        }
    }

    @Test
    void aTableCountsAsFailingWhileItsBucketIsAway() throws Exception {
        try (var user = new CatalogUser(home, "s3://lake/away")) {
            user.catalog.lendBy((table, load) -> load.addAllConfig(address()).addAllConfig(keyFor(table)));
            user.set("storage.s3.endpoint.url=http://127.0.0.1:" + FreePort.next(),
                    "storage.s3.api.call.timeout=3600000");
            user.send("clicks");
            int port = FreePort.next();

            user.table("run clicks --metrics " + port).prints("Waiting for the object store");

            try (var in = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
                String metrics = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(metrics.lines().anyMatch(each -> each.matches("moldau_table_failing\\{.*} 1")), metrics);
            }
        }
    }

    private static Map<String, String> address() {
        return Map.of("s3.endpoint", minio.endpoint(), "s3.path-style-access", "true", "client.region", "us-east-1");
    }

    private static Map<String, String> keyFor(String location) {
        return minio.keyFor(location, MinioKeys.ALL_ACTIONS);
    }

    private static Credential credential(String prefix, Map<String, String> key) {
        return ImmutableCredential.builder().prefix(prefix).config(key).build();
    }

    private List<Integer> rowsInPyIceberg(CatalogUser user, String one, String other) {
        user.catalog.lendBy((_, _) -> { });
        try (var reader = new Program(home, List.of(Place.python(), READER.toString(), user.catalog.url(), one, other,
                "--s3", minio.endpoint(), MinioServer.ACCESS_KEY, MinioServer.SECRET_KEY))) {
            Map<?, ?> tables = (Map<?, ?>) PlainJson.read(reader.endsWith(0).out());
            return tables.values().stream().map(each -> ((List<?>) ((Map<?, ?>) each).get("rows")).size()).toList();
        }
    }
}
