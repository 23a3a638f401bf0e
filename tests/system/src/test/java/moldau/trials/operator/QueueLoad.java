package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareFetchResponse;

/// A queue in which some jobs wait for a year and others fail, so that finished jobs lie beyond its start offset.
final class QueueLoad {
    static final String TOPIC = "jobs";
    static final String GROUP = "workers";
    static final String DELAY = "moldau.share.not.before.header";
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;
    private static final int RELEASES_MAX = 3;
    /// So many empty fetches outlast the backoff after the last release.
    private static final int BACKOFF_FETCHES = 50;
    private static final short PRODUCE_BY_NAME = 12;

    /// How often each job was delivered that is due and not finished, by offset.
    final SortedMap<Long, Integer> open = new TreeMap<>();
    private final Workplace at;
    private int workers;

    QueueLoad(Workplace at) {
        this.at = at;
    }

    void create(OperatedSite site) {
        site.admin.configs().alter(AdminConfigs.GROUP, GROUP, List.of(new ConfigOp(DELAY, ConfigOp.SET, "at")));
        var start = site.admin.offsets().at(List.of(new TopicPartition(TOPIC, 0)), AdminOffsets.EARLIEST);
        assertEquals(Map.of(), site.admin.shareOffsets().alter(GROUP, start));
    }

    /// @return the error code
    short add(OperatedSite site, boolean isDelayed) {
        var builder = new BatchBuilder();
        long dueMs = at.wallMs() + TimeUnit.DAYS.toMillis(365);
        builder.append(at.wallMs(), null, new byte[1], isDelayed ? List.of(Header.of("at", "" + dueMs)) : List.of());
        var request = new ProduceRequest(null, (short) -1, 5_000, List.of(ProduceRequest.Topic.DEFAULT.withName(TOPIC)
                .withPartitionData(List.of(new ProduceRequest.Partition(0, builder.build(Head.DEFAULT))))));
        var answer = ((ProduceResponse) ask(site, request)).responses().getFirst().partitionResponses().getFirst();
        if (answer.errorCode() == Errors.NONE && !isDelayed) open.put(answer.baseOffset(), 0);
        return answer.errorCode();
    }

    /// One worker takes all that it can get, which must be exactly `jobs`. It finishes some and releases the others.
    ///
    /// @param jobs as [#open], and is changed accordingly
    void work(OperatedSite site, SortedMap<Long, Integer> jobs) {
        String member = new Uuid(1, ++workers).toString();
        Uuid topic = site.admin.topics().find(TOPIC).topicId();
        var fetch = ShareFetchRequest.DEFAULT.withGroupId(GROUP).withMemberId(member).withMaxWaitMs(200).withMinBytes(1)
                .withMaxRecords(500).withBatchSize(500).withTopics(List.of(
                        new ShareFetchRequest.Topic(topic, List.of(ShareFetchRequest.Partition.DEFAULT))));
        var got = new TreeMap<Long, Integer>();
        for (int epoch = 0, idle = 0; idle < BACKOFF_FETCHES; epoch++) {
            var answer = (ShareFetchResponse) ask(site, fetch.withShareSessionEpoch(epoch));
            assertEquals(Errors.NONE, answer.errorCode());
            int before = got.size();
            answer.responses().stream().flatMap(it -> it.partitions().stream())
                    .flatMap(it -> it.acquiredRecords().stream())
                    .forEach(it -> LongStream.rangeClosed(it.firstOffset(), it.lastOffset())
                            .forEach(offset -> got.put(offset, it.deliveryCount() - 1)));
            if (got.size() == before) idle++;
        }
        assertEquals(jobs, got, "the jobs at " + site + ", with their earlier deliveries");
        var outcomes = new ArrayList<ShareAcknowledgeRequest.Acknowledgement>();
        got.forEach((offset, deliveries) -> {
            boolean fails = deliveries < RELEASES_MAX && at.oneIn(3);
            jobs.compute(offset, (_, _) -> fails ? deliveries + 1 : null);
            outcomes.add(
                    new ShareAcknowledgeRequest.Acknowledgement(offset, offset, List.of(fails ? RELEASE : ACCEPT)));
        });
        var answer = (ShareAcknowledgeResponse) ask(site, new ShareAcknowledgeRequest(GROUP, member, -1, false, List.of(
                new ShareAcknowledgeRequest.Topic(topic,
                        List.of(new ShareAcknowledgeRequest.Partition(0, outcomes))))));
        assertEquals(Errors.NONE, answer.errorCode());
    }

    private static Response ask(OperatedSite site, Request request) {
        return site.admin.links().await(site.admin.links().ask(site.leader(TOPIC, 0), request, PRODUCE_BY_NAME));
    }
}
