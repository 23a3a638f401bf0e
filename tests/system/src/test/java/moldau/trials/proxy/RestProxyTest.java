package moldau.trials.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.server.EndpointRefused;
import moldau.server.Server;
import moldau.trials.kit.FreePort;
import moldau.trials.proxy.ProxyUser.Exchange;
import moldau.trials.proxy.ProxyUser.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The routes of the REST proxy, on a node without authentication.
@Timeout(180)
@Tag("long")
@Tag("services")
class RestProxyTest {
    private static final String V2_JSON = "Content-Type: application/vnd.kafka.json.v2+json";
    private static final String SHOP = "https://shop.example.com";

    @TempDir
    static Path home;

    private static Server server;
    private static ClusterAdmin admin;
    private static ProxyUser user;

    @BeforeAll
    static void start() {
        int port = FreePort.next();
        server = Server.startDevelopment(settings("data", "http://127.0.0.1:" + port));
        admin = ClusterAdmin.open(server.clientSettings());
        user = new ProxyUser(SocketFactory.getDefault(), port, "127.0.0.1", null);
    }

    private static Map<String, String> settings(String directory, String address) {
        return Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.resolve(directory).toString(), "moldau.http.listeners", "",
                "moldau.rest.listeners", address, "moldau.rest.origins", SHOP, "moldau.durability", "replicated",
                "auto.create.topics.enable", "false", "broker.session.timeout.ms", "60000",
                "transaction.state.log.num.partitions", "1");
    }

    @AfterAll
    static void stop() {
        admin.close();
        server.close();
    }

    /// @return the topic's path
    private static String create(String topic, int partitions) {
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of("max.message.bytes", "20000")),
                false);
        return "/topics/" + topic;
    }

    @Test
    void linesAreWrittenInOrderAndReadInPages() throws IOException {
        String topic = create("pages", 2);
        assertEquals("[0,1,2]", user.post(topic + "?partition=1&key_field=id",
                "{'id':'a','n':1.10}\n{'id':7,'n':2}\n{\n'id':'é','n':3}").expect(200).column("offset", "offsets"));
        Reply first = user.get(topic + "/records?limit=1").expect(200);
        assertEquals("[{'id':'a','n':1.10}] false", first.column("value", "records") + " " + first.at("end"));
        Reply rest = user.get(topic + "/records?offset=" + first.at("next"));
        assertEquals("[7,'é'] 0:0,1:3 true", rest.column("key", "records") + " " + rest.at("next") + " "
                + rest.at("end"));
        assertEquals("[2]", user.get(topic + "/records?where=n%20%3E%202").column("offset", "records"));
        user.get(topic + "/records?offset=1:4").expect(416);
        user.get(topic + "/records?partition=2").expect(404);
        user.get(topic + "/records?partition=1&format=json").expect(406);
    }

    private static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void pagesThatFollowEachOtherHaveEachRecordOnceAndSeeWhatIsAdded() throws IOException {
        String topic = create("paged", 3);
        for (int i = 0; i < 3; i++) user.post(topic + "?partition=" + i, numbers(300 * i, 300 * i + 300)).expect(200);
        var seen = new ArrayList<Integer>();
        Reply page = user.get(topic + "/records?limit=70").expect(200);
        user.post(topic, numbers(900, 1_000)).expect(200);

        while (true) {
            List<?> records = (List<?>) page.at("records");
            for (Object each : records) seen.add(((Number) ((Map<?, ?>) each).get("value")).intValue());
            if ((Boolean) page.at("end")) break;
            assertEquals(70, records.size());
            page = user.get(topic + "/records?limit=70&offset=" + page.at("next")).expect(200);
        }

        assertEquals(IntStream.range(0, 1_000).boxed().toList(), seen.stream().sorted().toList());
    }

    @Test
    void theNextPageHasNothingThatWasDeletedMeanwhile() throws IOException {
        String topic = create("fleeting", 1);
        user.post(topic, numbers(0, 10)).expect(200);
        assertEquals("[0]", user.get(topic + "/records?limit=1").column("value", "records"));

        admin.topics().delete("fleeting");
        user.post(create("fleeting", 1), numbers(10, 20)).expect(200);

        assertEquals("[11]", user.get(topic + "/records?limit=1&offset=0:1").column("value", "records"));
    }

    @Test
    void theNextPageHasNothingThatWasTrimmedMeanwhile() throws IOException {
        String topic = create("trimmed", 1);
        user.post(topic, numbers(0, 10)).expect(200);
        assertEquals("[0]", user.get(topic + "/records?limit=1").column("value", "records"));

        admin.offsets().deleteRecords(Map.of(new TopicPartition("trimmed", 0), 5L)).await().all();

        assertEquals("[5]", user.get(topic + "/records?limit=1&offset=0:1").column("value", "records"));
    }

    @Test
    void aLargeRequestIsNotCutIntoSmallBatches() throws IOException {
        admin.topics().create(new TopicSpec("bulk", 3, (short) 1, Map.of()), false);
        String line = "'" + "x".repeat(10_000) + "'\n";

        Reply reply = user.post("/topics/bulk", line.repeat(40)).expect(200);

        // Records without a key go to another partition whenever a batch is full.
        assertEquals("39", reply.text("offsets", 39, "offset"));
    }

    private static String partitionsOfKeys(String topic, int valueChars) throws IOException {
        String records = IntStream.range(0, 12)
                .mapToObj(i -> "{'key': 'k" + i + "', 'value': '" + "x".repeat(valueChars) + "'}")
                .collect(Collectors.joining(", "));
        return user.post(topic, "{'records': [" + records + "]}", V2_JSON).expect(200).column("partition", "offsets");
    }

    @Test
    void smallAndLargeRequestsPlaceKeysAlikeAfterPartitionsWereAdded() throws IOException {
        String topic = create("growing", 2);
        partitionsOfKeys(topic, 1);
        admin.topics().createPartitions("growing", 5, null);

        String before = partitionsOfKeys(topic, 1);
        String ofLarge = partitionsOfKeys(topic, 5_000);
        String after = partitionsOfKeys(topic, 1);

        // The proxy may learn of the new partitions at any time, but it must not go back to the old ones.
        assertTrue(ofLarge.equals(before) || ofLarge.equals(after), before + ", " + ofLarge + ", " + after);
    }

    @Test
    void aMistakeWritesNothingAndARefusedRecordIsNoSuccess() throws IOException {
        String topic = create("mistakes", 1);
        assertTrue(user.post(topic, "{}\n{'a':}\n").expect(400).body().contains("line 2"));
        user.post(topic + "?key_field=id", "{'id':1}\n{}").expect(422);
        user.post(topic, "{'records':[{'value':1},{'vaule':2}]}", V2_JSON).expect(422);
        assertEquals("40402", user.post(topic, "{'records':[{'value':1},{'value':2,'partition':1}]}", V2_JSON)
                .text("error_code"));
        user.post(topic, "1\n".repeat(50_001)).expect(413);
        assertEquals("0", user.get(topic + "/partitions/0/offsets").text("end_offset"));
        assertEquals("40401", user.post("/topics/missing", "1").text("error_code"));

        String large = "'" + "x".repeat(30_000) + "'";
        user.post(topic, "1\n" + large).expect(413);
        user.post(topic, "{'records':[{'value':1},{'value':" + large + "}]}", V2_JSON).expect(413);
        user.post(topic, "{'records':[{'value':1},{'value':2,'timestamp':9000000000000}]}", V2_JSON).expect(422);
        assertEquals("0", user.get(topic + "/partitions/0/offsets").text("end_offset"));
        assertEquals("[50002]", user.post(topic, "{'records':[{'value':" + large + "}]}", V2_JSON)
                .expect(413).column("error_code", "offsets"));
    }

    @Test
    void anArrayOfObjectsIsWrittenOnlyAsTheCallerSays() throws IOException {
        String topic = create("arrays", 1);
        String array = "[ {'n':1},{'n':2}]";
        user.post(topic, array).expect(422);
        user.post(topic + "?array=split", array).expect(200);
        user.post(topic + "?array=keep", array).expect(200);
        user.post(topic, "[]").expect(200);
        assertEquals("[{'n':1},{'n':2},[{'n':1},{'n':2}],[]]", user.get(topic + "/records").column("value", "records"));
    }

    @Test
    void abortedRecordsAreNotRead() throws IOException {
        String topic = create("aborted", 1);
        var settings = new HashMap<>(server.clientSettings());
        settings.put("transactional.id", "once");
        try (Producer producer = Producer.open(settings)) {
            producer.initTransactions();
            producer.send(Event.of("aborted", null, "1".getBytes())).join();
            producer.abortTransaction();
            producer.send(Event.of("aborted", null, new byte[] {0, -1}));
            producer.commitTransaction();
        }
        Reply page = user.await("GET", topic + "/records?timeout=1000", "value");
        assertEquals("['AP8=']['binary']", page.column("value", "records") + page.column("value_format", "records"));
    }

    @Test
    void eventsResumeBehindTheLastOne() throws IOException {
        String topic = create("events", 1);
        user.post(topic, "{'n':0}").expect(200);
        String line = "GET " + topic + "/events?where=n%20!%3D%202 HTTP/1.0";
        try (Exchange stream = user.begin(line)) {
            assertEquals("0:1", stream.next("id: "));
            user.post(topic, "{'n':1}\n{'n':2}\n{\n'n':3}").expect(200);
            assertTrue(stream.next("data: ").endsWith("'value':{'n':1}}"));
            assertEquals("id: 0:2", stream.next(""), "an event that is cut off must not move the client's place");
        }
        try (Exchange stream = user.begin(line, "Last-Event-ID: 0:2")) {
            assertEquals("0:2", stream.next("id: "));
            assertTrue(stream.next("data: ").endsWith("'value':{ 'n':3}}"));
        }
    }

    @Test
    void theRegistryAppliesSchemas() throws IOException {
        String topic = create("typed", 1);
        String avro = "Content-Type: application/vnd.kafka.avro.v2+json";
        String schema = "{'type':'record','name':'Order','fields':[{'name':'total','type':'int'}]}".replace("'", "\\'");
        assertEquals("42202", user.post(topic, "{'records':[{'value':{'total':1}}]}", avro).text("error_code"));
        Object id = user.post(topic, "{'key_schema':'\\'string\\'','value_schema':'" + schema
                + "','records':[{'key':'k','value':{'total':1}}]}", avro).expect(200).at("value_schema_id");
        user.post(topic, "{'total':2}").expect(200);
        assertEquals("42203", user.post(topic, "{'total':'many'}").text("error_code"));
        Reply report = user.post(v3("typed"), "{'value':{'schema_id':" + id + ",'data':{'total':3}}}");
        assertEquals("'AVRO'6", report.text("value", "type") + report.text("value", "size"));
        Reply page = user.get(topic + "/records");
        assertEquals("['k',null,null][{'total':1},{'total':2},{'total':3}]",
                page.column("key", "records") + page.column("value", "records"));
        assertTrue(user.get(topic + "/records?format=binary&offset=1").text("records", 0, "value").startsWith("'AAAA"));
    }

    @Test
    void secondsAreNotStoredAsMilliseconds() throws IOException {
        String topic = create("charged", 1);
        String avro = "Content-Type: application/vnd.kafka.avro.v2+json";
        String schema = ("{'type':'record','name':'Charge','fields':[{'name':'at','type':['null',"
                + "{'type':'long','logicalType':'timestamp-millis'}]}]}").replace("'", "\\'");
        String request = "{'value_schema':'" + schema + "','records':[{'timestamp':%d,'value':{'at':{'long':%d}}}]}";
        user.post(topic, request.formatted(1_772_618_400_000L, 1_772_618_400_000L), avro).expect(200);

        for (Reply each : List.of(user.post(topic, request.formatted(1_772_618_400_000L, 1_772_618_400), avro),
                user.post(topic, request.formatted(1_772_618_400, 1_772_618_400_000L), avro),
                user.post(topic, "{'at':1772618400}"))) {
            assertTrue(each.text("message").contains("looks like seconds"), each.text("message"));
        }
        assertEquals("1", user.get(topic + "/partitions/0/offsets").text("end_offset"));
    }

    @Test
    void confluentsRoutesSpeakAvrosOwnJsonAndUseTheSubjectsSchemas() throws IOException {
        String topic = create("tickets", 1);
        String avro = "Content-Type: application/vnd.kafka.avro.v2+json";
        String schema = ("{'type':'record','name':'Ticket','fields':[{'name':'token','type':['null','bytes']}]}")
                .replace("'", "\\'");
        String ticket = "{'token':{'bytes':'abcd'}}";
        String records = ",'records':[{'value':" + ticket + "}]}";
        Object id = user.post(topic, "{'value_schema':'" + schema + "'" + records, avro).at("value_schema_id");

        Reply report = user.post(v3("tickets"), "{'value':{'data':" + ticket + "}}");
        assertEquals("'AVRO'1", report.text("value", "type") + report.text("value", "schema_version"));
        assertEquals("[" + ticket + "," + ticket + "]", user.get(topic + "/partitions/0/messages?count=2",
                "Accept: application/vnd.kafka.avro.v2+json").column("value"));
        assertEquals("{'token':'YWJjZA=='}", user.get(topic + "/records").text("records", 1, "value"));

        String other = create("other-tickets", 1);
        assertEquals("42207", user.post(other, "{'value_schema_id':" + id + records, avro).text("error_code"));
        for (String each : List.of("42207 'schema_id':" + id, "42207 'type':'AVRO'", "400 'shema_id':1",
                "400 'schema_id':1,'schema_version':1", "42205 'type':'AVRO','schema':'{'",
                "400 'type':'PROTOBUF','subject':'tickets-value'")) {
            String[] parts = each.split(" ");
            assertEquals(parts[0], user.post(v3("other-tickets"), "{'value':{" + parts[1] + ",'data':" + ticket + "}}")
                    .text("error_code"), each);
        }
        assertEquals("0", user.get(other + "/partitions/0/offsets").text("end_offset"));
    }

    @Test
    void aSubjectMayBeNamedAfterItsRecord() throws IOException {
        create("named", 1);
        Map<String, String> schemas = Map.of(
                "AVRO", "{'type':'record','name':'shop.AVRO','fields':[{'name':'n','type':'int'}]}",
                "JSONSCHEMA", "{'type':'object','title':'shop.JSONSCHEMA'}",
                "PROTOBUF", "syntax = 'proto3'; package shop; message PROTOBUF { int32 n = 1; }");
        for (String type : schemas.keySet()) {
            String schema = "'type':'" + type + "','schema':'" + schemas.get(type).replace("'", "\\'") + "'";
            String rest = ",'data':{'n':1},'subject_name_strategy':'";

            Reply first = user.post(v3("named"), "{'key':{" + schema + rest + "TOPIC_RECORD_NAME'},'value':{" + schema
                    + rest + "RECORD_NAME'}}");
            Reply second = user.post(v3("named"),
                    "{'value':{'schema_id':" + first.at("value", "schema_id") + rest + "RECORD_NAME'}}");

            assertEquals(List.of("named-shop." + type, "shop." + type, "shop." + type),
                    List.of(first.at("key", "subject"), first.at("value", "subject"), second.at("value", "subject")));
        }
    }

    @Test
    void version3AnswersAsItsSpecificationSays() throws IOException {
        String topic = create("specified", 1);
        String records = v3("specified");
        for (String each : List.of("200 {}", "200 {'key':{'type':'BINARY'}}", "400 {'records':{}}",
                "400 {'key':{'type':'STRING','data':1}}", "400 {'key':{'type':'BINARY','subject':'s'}}",
                "400 {'key':{'subject':'s','subject_name_strategy':'TOPIC_NAME'}}", "40402 {'partition_id':-1}",
                "400 {'key':{'subject_name_strategy':'RECORD_NAME','schema_version':1}}", "400 {'timestamp':'now'}")) {
            String[] parts = each.split(" ");
            assertEquals(parts[0], user.post(records, parts[1]).expect(200).text("error_code"), each);
        }
        for (String entries : List.of("", "{'id':'a'},{'id':'a'}", "{}", "{'id':'" + "a".repeat(81) + "'}")) {
            assertEquals("42208", user.post(records + ":batch", "{'entries':[" + entries + "]}").text("error_code"));
        }
        user.post(records, "").expect(422);
        user.post(records, "{}", "Content-Type: application/json; charset=nonsense").expect(400);
        // These are the two bytes of an é in UTF-8.
        user.post(records, "{'value':{'type':'STRING','data':'é'}}", "Content-Type: application/json;charset=latin1");
        user.post(topic, "'é'", "Content-Type: application/json;charset=latin1").expect(200);

        assertEquals("[null,null,'Ã©','Ã©']", user.get(topic + "/records").column("value", "records"));
        assertTrue(user.get("/v3/clusters").text("data", 0, "topics", "related").endsWith("/topics'"));
    }

    @Test
    void version2HasItsOwnMediaTypeAndIgnoresNoSchema() throws IOException {
        String topic = create("lenient", 1);

        assertTrue(user.get("/topics/").expect(200).head().contains("application/vnd.kafka.v2+json"));
        assertTrue(user.get(topic, "Accept: application/json").expect(200).head().contains("application/json"));
        assertTrue(user.get(topic + "/records").expect(200).head().contains("application/json"));
        user.post(topic, "{'value_schema_id':1,'records':[{'value':1}]}", V2_JSON).expect(422);
        assertTrue(user.post(topic + "/", "{'records':[{'value':1}]}", V2_JSON).body().contains("schema_id\":null"));
    }

    @Test
    void aPageSaysWhatAnOpenTransactionHoldsBack() throws IOException {
        String topic = create("undecided", 1);
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", server.bootstrapServers(),
                "transactional.id", "slow"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("undecided", "1"));
            producer.flush();
            user.post(topic, "2").expect(200);

            Reply page = user.get(topic + "/records");

            assertEquals("[] 2", page.text("records") + " " + page.text("held_back"));
        }
    }

    @Test
    void aJsonKeyIsTheSameBytesByEveryRoute() throws IOException {
        String topic = create("keyed", 1);
        user.post(topic, "{'records':[{'key':{'id': 1}},{'key':{'\\u0069d':1}}]}", V2_JSON).expect(200);
        user.post(v3("keyed"), "{'key':{'type':'JSON','data':{ 'id' : 1 }}}").expect(200);
        user.post(topic + "?key_field=k", "{'k': {'id': 1}}").expect(200);

        assertEquals("[" + "'{\\'id\\':1}',".repeat(3) + "'{\\'id\\':1}']",
                user.get(topic + "/records?format=text").column("key", "records"));
    }

    @Test
    void aRequestOfVersion2WithTheWrongMediaTypeIsNoRecord() throws IOException {
        String topic = create("enveloped", 1);
        String envelope = "{'records':[{'value':1}]}";
        user.post(topic, envelope, "Content-Type: application/json").expect(415);
        user.post(topic + "?array=keep", envelope).expect(200);
        assertEquals("[1]", user.post(topic, "{'records':[{'title':1}]}").column("offset", "offsets"));
    }

    @Test
    void aBodyIsReadWholeUpToTheLimitWithAndWithoutALength() throws IOException {
        String topic = create("lengths", 1);
        int bytesMax = 8 << 20;
        for (int bytes : new int[] {16 << 10, (16 << 10) + 1, 100_000, bytesMax, bytesMax + 1}) {
            String body = "1" + " ".repeat(bytes - 3) + "\n2";
            Reply reply = user.post(topic, body).expect(bytes > bytesMax ? 413 : 200);
            if (bytes <= bytesMax) assertEquals("[0,0]", reply.column("partition", "offsets"));
            try (Exchange chunked = user.begin("POST " + topic + " HTTP/1.1", "Transfer-Encoding: chunked")) {
                chunked.writeChunk(body);
                chunked.writeChunk("");
                assertEquals(reply.status() + "", chunked.next("HTTP/1.1 ").substring(0, 3));
                if (bytes <= bytesMax) assertEquals(2, chunked.next("{\"offsets\":").split("},").length);
            }
        }
    }

    @Test
    void aClientThatSendsAllOfALargeBodyReadsItsRefusal() throws IOException {
        user.post(create("oversized", 1), "1".repeat(30 << 20)).expect(413);
    }

    @Test
    void positionsFollowConfluentsApi() throws IOException {
        user.post(create("sought", 1), "{'records':[{'value':0,'timestamp':1000},{'value':1,'timestamp':2000}]}",
                V2_JSON).expect(200);
        String instance = "/consumers/seekers/instances/a";
        user.post("/consumers/seekers", "{'name':'a','max.poll.records':1}").expect(422);
        user.post("/consumers/seekers", "{'name':'a','format':'json','fetch.min.bytes':-1}").expect(200);
        user.post(instance + "/assignments", "{'partitions':[{'topic':'sought','partition':0}]}").expect(204);

        user.post(instance + "/positions/beginning", "{'partitions':[]}").expect(204);
        assertEquals("[0,1]", user.await("GET", instance + "/records?timeout=-1", "value").column("value"));
        user.post(instance + "/positions",
                "{'timestamps':[{'topic':'sought','partition':0,'timestamp':'1970-01-01T00:00:02Z'}]}").expect(204);
        assertEquals("[1]", user.await("GET", instance + "/records", "value").column("value"));
        assertEquals("40401", user.post(instance + "/offsets",
                "{'offsets':[{'topic':'missing','partition':0,'offset':1}]}").text("error_code"));
        user.send("DELETE", instance, "").expect(204);
    }

    @Test
    void consumersReadOnAClusterWithoutTheConsumerGroupProtocolAndNameTheirNode() throws IOException {
        var old = new ProxyUser(SocketFactory.getDefault(), FreePort.next(), "127.0.0.1", null);
        var settings = new HashMap<>(settings("classic", "http://127.0.0.1:" + old.port()));
        settings.putAll(Map.of("group.coordinator.rebalance.protocols", "classic", "auto.create.topics.enable", "true",
                "moldau.rest.advertised.listeners", "https://node-1.example.com/"));
        try (Server _ = Server.startDevelopment(settings)) {
            old.post("/topics/orders", "1").expect(200);
            for (String subscription : List.of("'topics':['orders']", "'topic_pattern':'ord.*'")) {
                String group = "/consumers/g" + subscription.length();
                assertEquals("https://node-1.example.com" + group + "/instances/a",
                        old.post(group, "{'name':'a','format':'json','auto.offset.reset':'earliest'}").at("base_uri"));
                old.post(group + "/instances/a/subscription", "{" + subscription + "}").expect(204);

                assertEquals("[1]",
                        old.await("GET", group + "/instances/a/records", "value").expect(200).column("value"));
            }
        }
    }

    @Test
    void aTakeThatDoesNotWaitGetsItsJobAndAnEmptyOneLocksNothing() throws IOException {
        String topic = create("rare-jobs", 1);
        admin.configs().alter(AdminConfigs.GROUP, "hasty",
                List.of(new ConfigOp("share.auto.offset.reset", ConfigOp.SET, "earliest")));
        user.post(topic, "0").expect(200);
        String take = "/queues/hasty/take?topic=rare-jobs&timeout=0&limit=";
        user.post("/queues/hasty/acknowledge", user.await("POST", take + 1, "receipt").body()).expect(200);
        assertEquals("[]", user.post(take + 1, "").text("records"));
        user.post(topic, "1").expect(200);

        // With another limit it is another member, which gets nothing that the first one has locked.
        Reply taken = user.await("POST", take + 2, "receipt");

        assertEquals("[1][1]", taken.column("value", "records") + taken.column("delivery_count", "records"));
        user.post("/queues/hasty/acknowledge", taken.body()).expect(200);
    }

    private static String v3(String topic) throws IOException {
        return "/v3/clusters/" + user.get("/v3/clusters").at("data", 0, "cluster_id") + "/topics/" + topic + "/records";
    }

    @Test
    void aTakeThatItsCallerHasGivenUpWaitsForNoJob() throws Exception {
        create("late-jobs", 1);
        try (Exchange abandoned = user.begin("POST /queues/gone/take?topic=late-jobs&timeout=30000 HTTP/1.1")) {
            // The take is under way once its member has created the group.
            while (admin.groups().findShare("gone") == null) Thread.sleep(10);
            abandoned.socket().shutdownOutput();

            assertEquals("400 Bad Request", abandoned.next("HTTP/1.1 "));
        }
    }

    @Test
    void aStreamOfVersion3IsAnsweredRecordByRecord() throws IOException {
        String topic = create("streamed", 1);
        try (Exchange stream = user.begin("POST " + v3("streamed") + " HTTP/1.1", "Transfer-Encoding: chunked")) {
            stream.writeChunk("{'value':{'type':'STRING','data':'hi'},'headers':[{'name':'h','value':'eA=='}]}{'val");
            assertTrue(stream.next("{\"error_code\":").matches("200,.*'offset':0,.*"));
            stream.writeChunk("ue':{'type':'BINARY','data':'?'}}\n{'value':{'data':[1]}}");
            assertTrue(stream.next("{\"error_code\":").startsWith("400,"));
            assertTrue(stream.next("{\"error_code\":").matches("200,.*'offset':1,.*"));
        }
        Reply batch = user.post(v3("streamed") + ":batch",
                "{'entries':[{'id':'a','partition_id':5},{'id':'b','value':{'data':2}}]}").expect(207);
        assertEquals("['b']['a']", batch.column("id", "successes") + batch.column("id", "failures"));
        Reply page = user.get(topic + "/records");
        assertEquals("['hi',[1],2]", page.column("value", "records"));
        assertEquals("[{'key':'h','value':'eA=='}]", page.text("records", 0, "headers"));
    }

    private static long committed(String group, String topic) {
        var found = admin.groupOffsets().committed(group).get(new TopicPartition(topic, 0));
        return found == null ? -1 : found.offset();
    }

    @Test
    void theBaseUriKeepsThePathOfAReverseProxy() throws IOException {
        var created = user.send("POST", "/consumers/proxied", "{'name':'a','format':'json'}",
                "Content-Type: application/json", "X-Forwarded-Proto: https", "X-Forwarded-Host: api.example",
                "X-Forwarded-Prefix: /kafka/rest/");

        assertEquals("https://api.example/kafka/rest/consumers/proxied/instances/a", created.at("base_uri"));
        user.send("DELETE", "/consumers/proxied/instances/a", "").expect(204);
    }

    @Test
    void eachDialectCommitsItsOwnWay() throws IOException {
        user.post(create("dialects", 1), "0\n1\n2").expect(200);
        String offsets = "{'offsets':[{'topic':'dialects','partition':0,'offset':1}]}";
        for (String setting : List.of("auto.commit.enable", "enable.auto.commit")) {
            boolean isConfluent = setting.startsWith("auto");
            String create = "{'name':'a','format':'json','" + setting + "':false}";
            String instance = "/consumers/" + setting + "/instances/a";
            assertEquals("http://127.0.0.1:" + user.port() + instance,
                    user.post("/consumers/" + setting, create).at("base_uri"));
            assertEquals("40902", user.post("/consumers/" + setting, create).text("error_code"));
            user.post(instance + "/assignments", "{'partitions':[{'topic':'dialects','partition':0}]}").expect(204);
            user.post(instance + "/positions", offsets).expect(204);
            assertEquals("40601", user.get(instance + "/records", "Accept: application/vnd.kafka.binary.v2+json")
                    .text("error_code"));
            assertEquals("[1]", user.await("GET", instance + "/records?max_bytes=1", "value").column("value"));
            assertEquals("[2]", user.await("GET", instance + "/records", "value").column("value"));
            user.post(instance + "/offsets", offsets).expect(isConfluent ? 200 : 204);
            user.send("DELETE", instance, "").expect(204);
            assertEquals(isConfluent ? 2 : 1, committed(setting, "dialects"));
            assertEquals("40403", user.get(instance + "/records").text("error_code"));
        }
    }

    @Test
    void anAutomaticCommitCoversOnlyWhatWasDelivered() throws IOException {
        user.post(create("automatic", 1), "0\n1\n2").expect(200);
        user.post("/consumers/auto", "{'name':'a','auto.offset.reset':'earliest'}").expect(200);
        String instance = "/consumers/auto/instances/a";
        user.post(instance + "/subscription", "{'topic_pattern':'automa.*'}").expect(204);
        assertEquals("['MA==']", user.await("GET", instance + "/records?max_bytes=150", "value").column("value"));
        assertTrue(committed("auto", "automatic") <= 0, "an empty response may have led to a commit of the start");
        user.send("DELETE", instance, "").expect(204);
        assertEquals(1, committed("auto", "automatic"));
    }

    @Test
    void aConsumerThatHasSeenNoRecordReturnsToWhereItWas() throws IOException {
        String topic = create("quiet", 1);
        user.post(topic, "0").expect(200);
        String instance = assigned("quiet", "'auto.offset.reset':'latest'");
        user.post(instance + "/positions/end", "{'partitions':[]}").expect(204);
        assertEquals("[]", user.get(instance + "/records?timeout=0").expect(200).text());
        user.send("DELETE", instance, "").expect(204);
        assertEquals(1, committed("quiet", "quiet"));

        user.post(topic, "1").expect(200);
        assigned("quiet", "'auto.offset.reset':'latest'");
        assertEquals("[1]", user.await("GET", instance + "/records", "value").column("value"));
    }

    @Test
    void aConsumerWithoutAPolicyGoesOnAtTheStartOfALogThatHasOvertakenIt() throws IOException {
        String topic = create("overtaken", 1);
        for (String each : List.of("0", "1", "2")) user.post(topic, each).expect(200);
        admin.offsets().deleteRecords(Map.of(new TopicPartition("overtaken", 0), 2L)).await().all();
        String instance = assigned("overtaken", "'auto.commit.enable':false");
        user.post(instance + "/positions", "{'offsets':[{'topic':'overtaken','partition':0,'offset':1}]}").expect(204);

        assertEquals("[2]", user.await("GET", instance + "/records", "value").column("value"));
    }

    @Test
    void aRequestThatItsCallerHasGivenUpTakesNoRecords() throws IOException {
        String topic = create("impatient", 1);
        String instance = assigned("impatient", "'auto.offset.reset':'earliest','auto.commit.enable':false");
        user.begin("GET " + instance + "/records?timeout=30000 HTTP/1.1").close();
        user.post(topic, "1").expect(200);
        // This waits for its turn behind the request above.
        user.get(instance + "/assignments").expect(200);
        user.post(topic, "2").expect(200);

        assertEquals("1", user.await("GET", instance + "/records", "value").text(0, "value"));
    }

    @Test
    void aConnectionCarriesTheNextRequestAfterRecords() throws IOException {
        user.post(create("kept", 1), "1").expect(200);
        String instance = assigned("kept", "'auto.offset.reset':'earliest'");
        try (Exchange exchange = user.begin("GET " + instance + "/records?timeout=30000 HTTP/1.1")) {
            assertTrue(exchange.next("[").contains("'value':1"));
            exchange.write("DELETE " + instance + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
            assertTrue(exchange.next("HTTP/1.1 ").startsWith("204"));
        }
    }

    /// @return the path of a new instance that reads a topic's first partition, in a group of the topic's name
    private static String assigned(String topic, String settings) throws IOException {
        user.post("/consumers/" + topic, "{'name':'a','format':'json'," + settings + "}").expect(200);
        String instance = "/consumers/" + topic + "/instances/a";
        user.post(instance + "/assignments", "{'partitions':[{'topic':'" + topic + "','partition':0}]}").expect(204);
        return instance;
    }

    @Test
    void halfAnEmojiInARecordWithAJsonSchemaIsWrittenAndRead() throws IOException {
        String topic = create("cut", 1);
        String whole = "{'\\ud83d\\udc4d':'" + "a😀".repeat(3_000) + "'}";
        Reply written = user.post(topic, "{'value_schema':'{}','records':[{'value':" + whole
                + "},{'value':'\\ud83d'}]}", "Content-Type: application/vnd.kafka.jsonschema.v2+json").expect(200);
        byte[] json = "\"\\ude00b\\ud83d\"".getBytes(StandardCharsets.UTF_8);
        try (Producer producer = Producer.open(server.clientSettings())) {
            producer.send(Event.of("cut", null, ByteBuffer.allocate(5 + json.length).put((byte) 0)
                    .putInt(Integer.parseInt(written.text("value_schema_id"))).put(json).array())).join();
        }

        Reply page = user.get(topic + "/records").expect(200);

        assertEquals("a😀".repeat(3_000), page.at("records", 0, "value", "👍"));
        assertEquals("\ud83d", page.at("records", 1, "value"));
        assertEquals("\ude00b\ud83d", page.at("records", 2, "value"));
    }

    @Test
    void aJobOfAnotherFormatIsDeliveredWithTheReason() throws IOException {
        user.post(create("odd-jobs", 1), "7").expect(200);
        admin.configs().alter(AdminConfigs.GROUP, "choosy",
                List.of(new ConfigOp("share.auto.offset.reset", ConfigOp.SET, "earliest")));

        Reply taken = user.await("POST", "/queues/choosy/take?topic=odd-jobs&format=avro", "receipt").expect(200);

        assertEquals("['Nw==']", taken.column("value", "records"));
        assertTrue(taken.column("error", "records").contains("does not have the format avro"));
    }

    @Test
    void jobsComeAgainUntilTheyAreAcknowledged() throws IOException {
        user.post(create("jobs", 1), "0\n1\n2").expect(200);
        admin.configs().alter(AdminConfigs.GROUP, "workers", List.of(
                new ConfigOp("share.record.lock.duration.ms", ConfigOp.SET, "60000")));
        String queue = "/queues/workers/";
        String take = queue + "take?topic=jobs&limit=3";
        Reply taken = user.await("POST", take, "receipt").expect(200);
        assertEquals("[0,1,2]", taken.column("value", "records"));
        String receipt = "{'receipt':'" + taken.at("receipt") + "'";
        String first = receipt + ",'records':[{'partition':0,'offset':0}]}";
        assertEquals("2", user.post(queue + "acknowledge", first).expect(200).text("remaining"));
        user.post(queue + "acknowledge", first).expect(409);
        assertEquals("2", user.post(queue + "renew", receipt + "}").expect(200).text("remaining"));
        user.post(queue + "reject", first.replace("'offset':0", "'offset':2")).expect(200);
        assertEquals("0", user.post(queue + "release", receipt + "}").expect(200).text("remaining"));
        user.post(queue + "acknowledge", receipt + "}").expect(404);

        Reply again = user.await("POST", take, "receipt").expect(200);
        assertEquals("[1][2]", again.column("value", "records") + again.column("delivery_count", "records"));
        user.post(queue + "acknowledge", again.body()).expect(200);
    }

    @Test
    void onlyAllowedPagesMayUseTheProxy() throws IOException {
        String topic = create("browsed", 1);
        Reply foreign = user.post(topic, "1", "Origin: https://other.example.com").expect(403);
        assertFalse(foreign.head().contains("Access-Control"));
        user.get(topic + "/records", "Host: other.example.com").expect(403);
        assertTrue(user.send("OPTIONS", topic, "", "Origin: " + SHOP).expect(204).head().contains("Allow-Headers"));
        Reply allowed = user.post(topic, "2", "Origin: " + SHOP).expect(200);
        assertTrue(allowed.head().contains("Access-Control-Allow-Origin: " + SHOP));
        assertEquals("[0]", allowed.column("offset", "offsets"));
    }

    @Test
    void aNodeRefusesAProxyThatAdmitsMoreThanItsListeners() {
        for (String address : List.of("http://0.0.0.0:8082", "https://127.0.0.1:8082", "8082")) {
            assertThrows(EndpointRefused.class, () -> Server.startDevelopment(settings("refused", address)).close());
        }
    }

    @Test
    void confluentsClientForNodeRunsUnchanged() throws Exception {
        String modules = System.getenv("MOLDAU_KAFKA_REST_JS");
        Assumptions.assumeTrue(modules != null, "kafka-rest is not installed");
        create("js-binary", 1);
        create("js-avro", 1);
        // A module is looked up beside the script.
        Path directory = Files.createDirectory(home.resolve("js"));
        Path script = Files.copy(Path.of("src/test/js/rest-proxy-client.mjs"), directory.resolve("client.mjs"));
        Files.createSymbolicLink(directory.resolve("node_modules"), Path.of(modules).toAbsolutePath());
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process node = new ProcessBuilder("node", script.toString(), "http://127.0.0.1:" + user.port())
                .redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertTrue(node.waitFor(150, TimeUnit.SECONDS) && node.exitValue() == 0, Files.readString(err));
        } finally {
            node.destroyForcibly();
        }
        assertEquals(List.of("brokers 1, listed true, partitions 1", "offsets 0,1", "message dHdv", "binary one,two",
                "avro Ann,Bob", "missing 40401"), Files.readAllLines(out));
        assertEquals(2, committed("js-binary", "js-binary"));
    }
}
