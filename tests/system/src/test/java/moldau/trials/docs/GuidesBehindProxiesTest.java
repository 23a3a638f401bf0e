package moldau.trials.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.objectstore.ObjectStore;
import moldau.base.settings.Secret;
import moldau.s3.S3Buckets;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.security.TunnelProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guides work in a company's network. The bucket is MinIO's, behind an HTTP proxy and an nginx that has a private
/// CA and shows a page with status 200 while MinIO is away. The console is behind nginx too.
@Tag("long")
@Tag("manual")
@Tag("services")
class GuidesBehindProxiesTest {
    private static final Page TIER = Page.of("docs/operate/tiered-storage.md");
    private static final String LOAD_BALANCER = """
            client_max_body_size 0; error_page 502 503 504 =200 /away.html; location = /away.html { internal; }
            location / { proxy_set_header Host $http_host; proxy_request_buffering off; proxy_pass http://%s; }""";

    @TempDir
    Path home;

    private final ArrayDeque<AutoCloseable> started = new ArrayDeque<>();
    private final int consolePort = FreePort.next();
    private PageSession reader;
    private Minio minio;
    private Nginx front;
    private TunnelProxy proxy;

    @BeforeEach
    void openTerminal() throws Exception {
        reader = new PageSession(home);
        reader.export("MOLDAU_BROKERS", "localhost:9092");
    }

    @AfterEach
    void stop() throws Exception {
        if (reader != null) reader.close();
        while (!started.isEmpty()) started.pop().close();
    }

    private <T extends AutoCloseable> T untilTheEnd(T server) {
        started.push(server);
        return server;
    }

    private void startMinio() throws Exception {
        minio = untilTheEnd(new Minio(home.resolve("minio"), reader));
        reader.type("mc mb store/events store/backups");
    }

    private void startNetwork() throws Exception {
        startMinio();
        front = untilTheEnd(new Nginx(home.resolve("nginx"), reader, LOAD_BALANCER.formatted(minio.address)));
        Files.writeString(home.resolve("nginx/away.html"), "<html><body>Back soon.</body></html>");
        proxy = untilTheEnd(new TunnelProxy(front.port));
        reader.replace("https://minio.example.com", "https://127.0.0.1:" + front.port);
        reader.replace("/etc/moldau/company-ca.pem", front.certificate.toString());
        reader.replace("http://proxy.example.com:3128", proxy.url());
    }

    private static String blocks(Page page, String language) {
        return page.blocks().stream().filter(each -> each.language().equals(language)).map(Page.Block::text)
                .collect(Collectors.joining());
    }

    private void startNode(String settings) throws Exception {
        reader.save("server.properties", Files.readString(Page.ROOT.resolve("config/server.properties"))
                + "\nlog.dirs=data\nmoldau.http.listeners=http://127.0.0.1:" + consolePort + "\n" + settings);
        reader.type("bin/kafka-storage.sh format --standalone -t 9dJzQ0b1RkOTm3Yx5c7L2g -c server.properties");
        reader.type("bin/kafka-server-start.sh server.properties");
    }

    private void produce(int first, int last) throws Exception {
        reader.type("seq -f '%0999.0f' " + first + " " + last + " | ./moldau produce orders");
    }

    private void assertHas(String topic, int records) throws Exception {
        reader.type("./moldau consume " + topic + " --from-beginning --exit | cmp - <(seq -f '%0999.0f' 1 " + records
                + ")");
    }

    private long localSegments() throws Exception {
        try (var files = Files.list(home.resolve("data/orders-0"))) {
            return files.filter(each -> each.toString().endsWith(".log")).count();
        }
    }

    @Test
    @Tag("slow")
    void aTierKeepsItsRecordsWhileTheLoadBalancerShowsAPage() throws Exception {
        startNetwork();
        reader.type("mc version enable store/events");
        reader.follow(Page.of("docs/reference/object-stores.md"));
        startNode(blocks(TIER, "properties") + """
                rlmm.config.remote.log.metadata.topic.num.partitions=1
                remote.log.manager.task.interval.ms=200
                log.segment.bytes=1048576
                """);
        reader.follow(TIER);
        reader.type("./moldau topic alter orders -c local.retention.bytes=1");
        produce(1, 3_000);
        Await.until("the uploads", () -> localSegments() == 1);

        minio.close();
        produce(3_001, 6_000);
        Await.until("three uploads that got the page", () -> Files.readAllLines(home.resolve("nginx/access.log"))
                .stream().filter(each -> each.matches(".*\"PUT .*\" 200 [1-9].*")).count() >= 3);
        assertTrue(localSegments() >= 3);
        minio.start();

        Await.until("the later uploads", () -> localSegments() == 1);
        assertHas("orders", 6_000);
        assertTrue(proxy.wasUsed());
    }

    @Test
    @Tag("slow")
    void aBackupIsWrittenThroughTheProxyAndRestored() throws Exception {
        startNetwork();
        startNode("");
        reader.type("./moldau topic create orders");
        produce(1, 10_000);

        reader.follow(Page.of("docs/operate/backup.md").section("Back up to a bucket"));
        reader.type("./moldau restore s3://backups/prod --store-config store.properties --topics orders --as again");

        assertHas("again", 10_000);
        assertTrue(proxy.wasUsed());
        theVariablesAndTheJvmsTruststoreWorkToo();
        aLeadingSlashIsFoundAgain();
        aFullQuotaIsNamed();
    }

    private void theVariablesAndTheJvmsTruststoreWorkToo() throws Exception {
        TunnelProxy guarded = untilTheEnd(new TunnelProxy(front.port, "ann:p@ss"));
        String list = " AWS_ENDPOINT_URL=https://127.0.0.1:" + front.port + " ./moldau backup verify s3://backups/prod";
        String trusting = " KAFKA_OPTS=-Djavax.net.ssl.trustStore=" + front.certificate + list;
        String through = "NO_PROXY= no_proxy= HTTPS_PROXY=" + guarded.url();

        // The store would respond without the proxy, which is nevertheless not bypassed.
        assertFails("HTTP_PROXY= http_proxy= " + through + trusting, "the proxy wants a user name and password");
        // A variable that is meant for other programs leaves the direct route.
        reader.type("NO_PROXY= no_proxy= HTTP_PROXY= http_proxy= HTTPS_PROXY=socks5://127.0.0.1:1" + trusting);
        reader.type(through + " NO_PROXY=.example.com,127.0.0.0/8" + trusting);
        assertFalse(guarded.wasUsed());
        reader.type(through.replace("//", "//ann:p%40ss@") + trusting);
        assertTrue(guarded.wasUsed());
        assertFails("NO_PROXY= no_proxy= HTTPS_PROXY= https_proxy= HTTP_PROXY=" + guarded.url() + trusting,
                "status 407");
        assertFails("NO_PROXY='*'" + list, "For a private CA, set storage.s3.truststore.location");
    }

    private void aLeadingSlashIsFoundAgain() throws Exception {
        String direct = "NO_PROXY='*' AWS_ENDPOINT_URL=http://" + minio.address + " ./moldau backup ";
        for (int i = 0; i < 2; i++) reader.type(direct + "s3://backups//joined --keep 1");
        reader.type(direct + "ls s3://backups//joined -o json");
        assertEquals(1, reader.output("ls s3://backups//joined").lines().count());
    }

    private void aFullQuotaIsNamed() throws Exception {
        reader.type("mc mb store/small && mc quota set store/small --size 2MiB");
        assertFails("NO_PROXY='*' AWS_ENDPOINT_URL=http://" + minio.address + " ./moldau backup s3://small/prod",
                "quota exceeded");
    }

    private void assertFails(String command, String reason) throws Exception {
        assertNotEquals(0, reader.exitStatus(command));
        assertTrue(reader.output(command).contains(reason), reader.output(command));
    }

    @Test
    void oneOfSeveralWritersCreatesAnObject() throws Exception {
        startMinio();
        try (ObjectStore store = new S3Buckets().open(new ObjectStore.Bucket("events", "us-east-1",
                "http://" + minio.address, true, Minio.ACCESS_KEY, new Secret(Minio.SECRET_KEY), null, null, 5 << 20,
                60_000, 30_000))) {
            assertTrue(store.createsOnlyIfAbsent("table/", "probe"));
            for (int version = 0; version < 10; version++) {
                String key = "table/v" + version;
                List<ByteBuffer> winners = IntStream.range(0, 4).parallel().mapToObj(each -> "writer-" + each)
                        .filter(writer -> store.create(key, writer, UTF_8.encode(writer))).map(UTF_8::encode).toList();

                assertEquals(List.of(store.read(key, 0, 100)), winners);
            }
        }
    }

    @Test
    void theConsoleTakesALoginThroughItsReverseProxy() throws Exception {
        Page guide = Page.of("docs/operate/console.md").section("Put the console behind a reverse proxy");
        Nginx nginx = untilTheEnd(
                new Nginx(home.resolve("nginx"), reader, blocks(guide, "nginx").replace("9080", "" + consolePort)));
        startNode(blocks(guide, "properties"));
        String browser = "curl -s --noproxy '*' --cacert " + nginx.certificate + " --connect-to ::127.0.0.1:"
                + nginx.port + " https://kafka.example.com";
        reader.repeatUntil(browser + "/api/token -f && echo up", "up");
        String login = browser + "/api/login -i -H \"X-Moldau-Token: $(" + browser + "/api/token)\""
                + " -H 'Content-Type: application/json'"
                + " -d '{\"user\":\"admin\",\"password\":\"change-this-password\"}'";

        reader.type(login + " -f -H 'Origin: https://kafka.example.com'");
        assertTrue(reader.output("/api/login").contains("; Secure"), reader::transcript);
        reader.type(login + " -H 'Origin: https://other.example.com'");
        assertTrue(reader.output("/api/login").contains("cross-origin"), reader::transcript);
        reader.type(browser + "/metrics");
        assertFalse(reader.output("/metrics").contains("moldau_"));
        reader.type(browser + "/metrics -H 'Host: localhost' -o /dev/null -w '%{http_code}' | grep 401");
        reader.repeatUntil("curl -sf --noproxy '*' -o /dev/null --oauth2-bearer $(cat data/metrics.token)"
                + " http://127.0.0.1:" + consolePort + "/metrics && echo scraped", "scraped");
    }
}
