package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Uuid;

/// Who changes a cluster and its topics while everything goes on, and the topics that are theirs.
///
/// @param operator null where the cluster stays as it is
/// @param fleeting null where topics stay
/// @param tended null where nobody tends anything
/// @param steward of what is tended
/// @param inspector looks on there
/// @param accounts null where nobody writes in transactions
/// @param accountsOperator null there as well, and where everything is on
/// @param everything null in all other shapes
record Operators(
        Operator operator, Fleeting fleeting, Tended tended, Steward steward, Inspector inspector, Accounts accounts,
        AccountsOperator accountsOperator, Everything everything) {

    static Operators of(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        Profile.Shape shape = stage.profile().shape();
        Tended tended = shape.isTended() ? new Tended(stage, cluster, replicas) : null;
        Accounts accounts = shape.isTransacting() ? new Accounts(stage, cluster) : null;
        return new Operators(stage.plan().hasOperator() ? new Operator(stage, cluster) : null,
                shape.isChanging() ? new Fleeting(stage, cluster) : null,
                tended, tended == null ? null : new Steward(stage, cluster, tended),
                tended == null ? null : new Inspector(stage),
                accounts,
                accounts == null || shape.isEverything() ? null : new AccountsOperator(stage, cluster, accounts),
                shape.isEverything() ? new Everything(stage, cluster, replicas, tended) : null);
    }

    void start() {
        if (operator != null) operator.start();
        if (accountsOperator != null) accountsOperator.start();
        if (everything != null) everything.start();
        if (steward == null) return;
        steward.start();
        inspector.start();
    }

    /// Nothing new is sent to topics of theirs from now on.
    void quiet() {
        if (fleeting != null) fleeting.quiet();
        if (tended != null) tended.quiet();
        if (accounts != null) accounts.quiet();
        if (everything != null) everything.quiet();
    }

    /// Has their topics read from the beginning once more. For a cluster with everything on.
    void readAgain() {
        tended.readAgain();
        accounts.readAgain();
        everything.readAgain();
    }

    /// Looks at what is new in the metadata.
    void look() {
        if (tended != null) tended.look();
    }

    /// What the ledgers call a partition of a topic.
    TopicPartition name(Uuid topic, TopicPartition partition) {
        TopicPartition name = fleeting == null ? partition : fleeting.name(topic, partition);
        return tended == null ? name : tended.name(topic, name);
    }

    /// Those of their topics that are there.
    List<TopicImage> topics(ClusterImage image) {
        var all = new ArrayList<TopicImage>();
        TopicImage first = fleeting == null ? null : fleeting.topic(image);
        TopicImage second = tended == null ? null : tended.topic(image);
        if (first != null) all.add(first);
        if (second != null) all.add(second);
        return all;
    }

    /// Whether records may go from it.
    boolean tends(TopicImage topic) {
        return tended != null && topic.name().equals(Tended.NAME);
    }

    /// What keeps their topics from being settled; empty if nothing does.
    String whatIsMissing() {
        String missing = fleeting == null ? "" : fleeting.whatIsMissing();
        if (missing.isEmpty() && accounts != null) missing = accounts.whatIsMissing();
        if (missing.isEmpty() && tended != null) missing = tended.whatIsMissing();
        return missing.isEmpty() && everything != null ? everything.whatIsMissing() : missing;
    }
}
