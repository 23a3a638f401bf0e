package moldau.test;

import static moldau.test.Clients.consumer;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static moldau.test.Clients.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.Request;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedFaultTest {
    @RegisterExtension
    static final MoldauExtension NODES = new MoldauExtension(Moldau.builder().topic("orders", 1));

    @Test
    void whatIsRefusedIsNotDone(Moldau node) throws Exception {
        try (var producer = producer(node.bootstrapServers(), "retry.backoff.ms", 1)) {
            OrderedFault twice = node.refuse(RequestKind.PRODUCE, "NOT_ENOUGH_REPLICAS", 2);
            assertEquals(0, send(producer, "orders", "tried thrice"));
            assertEquals(2, twice.hits());
            try (var _ = node.refuse(RequestKind.PRODUCE, "TOPIC_AUTHORIZATION_FAILED")) {
                assertInstanceOf(TopicAuthorizationException.class,
                        assertThrows(ExecutionException.class, () -> send(producer, "orders", "never")).getCause());
            }
            assertEquals(1, send(producer, "orders", "next"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostAnswerMakesADuplicateUnlessTheProducerIsIdempotent(boolean isIdempotent, Moldau node) throws Exception {
        try (var producer = producer(node.bootstrapServers(), "enable.idempotence", isIdempotent, "retry.backoff.ms",
                1)) {
            OrderedFault lost = node.loseAnswers(RequestKind.PRODUCE, 1);
            assertEquals(isIdempotent ? 0 : 1, send(producer, "orders", "one"));
            assertEquals(1, lost.hits());
        }
    }

    @Test
    void aDelayedAnswerComesWhenTheClockSaysSo(Moldau node) throws Exception {
        try (var producer = producer(node.bootstrapServers()); var consumer = consumer(node.bootstrapServers(),
                "orders")) {
            node.delayAnswers(RequestKind.FETCH, Duration.ofMillis(1));
            node.delayAnswers(RequestKind.PRODUCE, Duration.ofSeconds(25));
            var sent = producer.send(new ProducerRecord<>("orders", "x".repeat(2000)));
            assertEquals(List.of("x".repeat(2000)), take(consumer, 1));
            assertFalse(sent.isDone());
            node.clock().advance(Duration.ofSeconds(25));
            assertEquals(0, sent.get().offset());
        }
    }

    @Test
    void aConsumerInItsSessionHearsOfRefusals(Moldau node) throws Exception {
        try (var producer = producer(node.bootstrapServers());
                var consumer = consumer(node.bootstrapServers(), "orders", "fetch.max.wait.ms", 10)) {
            send(producer, "orders", "one");
            take(consumer, 1);
            try (var _ = node.refuse(RequestKind.FETCH, "TOPIC_AUTHORIZATION_FAILED")) {
                assertThrows(TopicAuthorizationException.class, () -> take(consumer, 1));
            }
            try (var _ = node.refuse(RequestKind.OFFSET_COMMIT, "GROUP_AUTHORIZATION_FAILED")) {
                assertThrows(GroupAuthorizationException.class, consumer::commitSync);
            }
        }
    }

    @Test
    void clientsUnderstandTheRefusalOfEachStep(Moldau node) throws Exception {
        var faults = new ArrayList<>(Stream.of(RequestKind.FIND_COORDINATOR, RequestKind.JOIN_GROUP,
                RequestKind.SYNC_GROUP,
                RequestKind.OFFSET_FETCH, RequestKind.INIT_PRODUCER_ID, RequestKind.TXN_OFFSET_COMMIT,
                        RequestKind.END_TXN,
                RequestKind.CONSUMER_GROUP_HEARTBEAT)
                .map(kind -> node.refuse(kind, "COORDINATOR_NOT_AVAILABLE", 1)).toList());
        faults.add(node.refuse(RequestKind.LIST_OFFSETS, "NOT_LEADER_OR_FOLLOWER", 1));
        String address = node.bootstrapServers();
        try (var producer = producer(address, "transactional.id", "t", "retry.backoff.ms", 1);
                var classic = consumer(address, "orders", "retry.backoff.ms", 1);
                var newer = consumer(address, "orders", "retry.backoff.ms", 1, "group.protocol", "consumer",
                        "group.id", "n")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "orders", "one");
            assertEquals(List.of("one"), take(classic, 1));
            assertEquals(List.of("one"), take(newer, 1));
            producer.sendOffsetsToTransaction(Map.of(new TopicPartition("orders", 0),
                    new OffsetAndMetadata(1)), classic.groupMetadata());
            producer.commitTransaction();
        }
        for (OrderedFault each : faults) assertEquals(1, each.hits(), each.api().name());
    }

    @Test
    void everyKindHasItsRefusalInEveryVersion() {
        for (RequestKind kind : RequestKind.values()) {
            var api = kind.api();
            for (int version = api.versionMin(); version <= api.versionMax(); version++) {
                var out = new WireWriter().begin();
                ErrorResponses.to(emptyRequest(api), version, Errors.INVALID_REQUEST).write(out, version);
                var in = new WireReader(ByteBuffer.wrap(out.toBytes()));
                assertEquals(api, api.readResponse(in, version).api());
                in.expectEnd();
            }
        }
    }

    private static Request emptyRequest(Api api) {
        try {
            return (Request) Class.forName("moldau.wire.message." + api.apiName() + "Request")
                    .getField("DEFAULT").get(null);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
