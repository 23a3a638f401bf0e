package moldau.console.api;

/// What the lists show, worked out once for all pages that look.
final class Views {
    /// Longer than any chart reaches back.
    private static final long LINGER_MS = 5 * 60_000;

    private final Kept<TopicView> topics;
    private final Kept<GroupView> groups;

    Views(Cluster cluster) {
        var writtenAt = new WrittenAt(cluster::consumer);
        topics = new Kept<>(TopicView.AXIS.stepMs(), before -> TopicView.next(cluster.admin(), before),
                TopicView::isWhole).lingers(LINGER_MS);
        var retention = new Retention();
        groups = new Kept<>(GroupView.AXIS.stepMs(), before ->
                GroupView.next(cluster.admin(), writtenAt, retention, topics.get(), before),
                GroupView::isWhole).lingers(LINGER_MS);
    }

    TopicView topics() {
        return topics.get();
    }

    /// With sizes and ends.
    TopicView wholeTopics() {
        return topics.whole();
    }

    GroupView groups() {
        return groups.get();
    }

    /// Null if it takes longer to find out than who asks would wait.
    GroupView groupsSoon() {
        return groups.soon();
    }

    /// Something was changed through this console: whoever did it sees it next.
    void forget() {
        topics.forget();
        groups.forget();
    }
}
