package moldau.client.engine.consumer;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.client.Refused;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.wire.Errors;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;

/// Fetches the metadata of a member's subscription without blocking, for both group protocols. It runs on the
/// consumer's thread.
///
/// Named topics are requested until they exist, which triggers auto-creation and reveals invalid or unauthorized names.
/// A pattern is matched against all topics every `metadata.max.age.ms`.
public final class TopicSubscription {
    private final ConsumerContext context;
    private final GroupMember member;
    private final RecordFetcher fetcher;
    private List<String> names = List.of();
    private Pattern pattern;
    private boolean isMatched;
    /// Counts subscription changes, so that a response for an earlier subscription is ignored.
    private int version;
    private long nextRefreshMs = Long.MAX_VALUE;

    public TopicSubscription(ConsumerContext context, GroupMember member, RecordFetcher fetcher) {
        this.context = context;
        this.member = member;
        this.fetcher = fetcher;
    }

    public void named(List<String> topics) {
        member.subscribe(topics);
        if (pattern != null || !topics.equals(names)) watch(topics, null);
    }

    /// The member keeps its partitions until the pattern has been matched.
    public void matching(Pattern pattern) {
        member.subscribe(member.topics());
        watch(List.of(), pattern);
    }

    /// The broker matches an expression. All topics are listed once, if it matters which of them come later.
    public void matchedByBroker() {
        watch(List.of(), null);
        if (fetcher.hasDefaultReset()) nextRefreshMs = context.links().nowMs();
    }

    /// Stops requesting metadata for the subscription.
    public void forget() {
        watch(List.of(), null);
        fetcher.firstSeen().forget();
    }

    private void watch(List<String> names, Pattern pattern) {
        this.names = names;
        this.pattern = pattern;
        // The group takes a while to revoke the partitions of other topics, whose format the program may not expect.
        if (pattern != null) fetcher.subscribe(pattern.asMatchPredicate());
        else fetcher.subscribe(names.isEmpty() ? _ -> true : Set.copyOf(names)::contains);
        fetcher.firstSeen().expectOthers();
        isMatched = false;
        version++;
        nextRefreshMs = names.isEmpty() && pattern == null ? Long.MAX_VALUE : context.links().nowMs();
    }

    /// Returns whether the first join should wait for the pattern to be matched, which saves a second rebalance.
    public boolean isBeingMatched() {
        return pattern != null && !isMatched && member.generation() < 0;
    }

    /// Sends the next metadata request if its time has come.
    public void look() {
        if (context.links().nowMs() < nextRefreshMs) return;
        nextRefreshMs = Long.MAX_VALUE;
        int asked = version;
        var question = !names.isEmpty() ? context.leaders().refresh(names) : context.links().askSomebody(
                MetadataRequest.DEFAULT.withTopics(null).withAllowAutoTopicCreation(false),
                context.leaders().endpoints());
        question.whenComplete((answer, why) -> context.inbox().addForPoll(() -> {
            if (asked != version) return;
            nextRefreshMs = context.links().nowMs() + context.settings().get(ConnectionSettings.RETRY_BACKOFF_MAX_MS);
            if (why != null) failed(why.getCause() == null ? why : why.getCause());
            else if (answer instanceof MetadataResponse all) listed(all);
            else check();
        }));
    }

    private static void failed(Throwable why) {
        if (why instanceof Refused && !CoordinatorFinder.passes(why)) throw CoordinatorFinder.unchecked(why);
    }

    private void check() {
        boolean areAllThere = true;
        for (String each : names) {
            var topic = context.leaders().topic(each);
            short error = topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : topic.error();
            if (error != Errors.NONE && !Errors.retriable(error)) throw TopicRefusal.of(error, each);
            if (topic != null && fetcher.hasDefaultReset()) fetcher.firstSeen().see(topic);
            areAllThere &= error == Errors.NONE;
        }
        if (areAllThere) nextRefreshMs = Long.MAX_VALUE;
    }

    private void listed(MetadataResponse all) {
        if (fetcher.hasDefaultReset() && all.errorCode() == Errors.NONE) fetcher.firstSeen().seeAll(all);
        if (pattern != null) match(all);
        else nextRefreshMs = Long.MAX_VALUE;
    }

    private void match(MetadataResponse all) {
        boolean passOver = context.settings().get(ConsumerSettings.EXCLUDE_INTERNAL_TOPICS);
        List<String> found = all.topics().stream().filter(each -> !(each.isInternal() && passOver))
                .map(MetadataResponse.Topic::name).filter(name -> name != null && pattern.matcher(name).matches())
                .sorted().toList();
        isMatched = true;
        member.subscribe(found);
        long maxAgeMs = context.settings().get(ConnectionSettings.METADATA_MAX_AGE_MS);
        long nextMs = context.links().nowMs() + Math.min(maxAgeMs, Integer.MAX_VALUE);
        // While no topic matches, the metadata is refreshed more often.
        nextRefreshMs = found.isEmpty() ? Math.min(nextRefreshMs, nextMs) : nextMs;
    }
}
