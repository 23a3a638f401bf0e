package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.client.TopicPartition;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;

/// What all who act in one run share: the universe, what is promised, and where to find the cluster.
///
/// @param bootstrap where clients begin, as in `bootstrap.servers`
record Stage(
        Universe universe, Plan plan, Verdict verdict, Reached reached, Canon canon, Ledger ledger,
        GroupLedger group, StartLedger starts, String bootstrap, Trace trace) {

    static Stage of(Universe universe, Plan plan, String bootstrap, Trace trace) {
        var verdict = new Verdict(universe);
        var reached = new Reached();
        var canon = new Canon(verdict);
        return new Stage(universe, plan, verdict, reached, canon, new Ledger(verdict, canon),
                new GroupLedger(verdict, reached, canon, "group"), new StartLedger(verdict, reached), bootstrap, trace);
    }

    /// For who looks at the run.
    void says(String what) {
        if (trace != Trace.NONE) trace.says(universe.nowNanos(), what);
    }

    /// Connections for who speaks the protocol itself.
    Links links(World world) {
        var texts = Map.of("bootstrap.servers", bootstrap,
                "request.timeout.ms", "" + profile().load().requestTimeoutMs());
        return Links.of(world, Settings.parse(AdminSettings.TABLE, texts).orThrow(), 60_000);
    }

    Profile profile() {
        return plan.profile();
    }

    /// The lowest `min.insync.replicas` that a topic ever has in this run.
    int inSyncLeast(String topic) {
        boolean isLenient = profile().shape().focus() == Focus.PROTOCOL && topic.equals(ProtocolProfile.LENIENT_TOPIC);
        return isLenient ? 1 : profile().storage().inSyncMin();
    }

    List<TopicPartition> partitions() {
        var all = new ArrayList<TopicPartition>();
        for (int topic = 0; topic < profile().storage().topics(); topic++) {
            for (int i = 0; i < profile().storage().partitions(); i++) {
                all.add(new TopicPartition(topic(topic), i));
            }
        }
        return all;
    }

    static List<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count).mapToObj(i -> new TopicPartition(topic, i)).toList();
    }

    static String topic(int number) {
        return "t" + number;
    }
}
