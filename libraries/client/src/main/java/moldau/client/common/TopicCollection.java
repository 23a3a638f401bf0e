package moldau.client.common;

import java.util.Collection;
import java.util.List;

/// Topics, by their names or their ids.
public abstract class TopicCollection {
    private TopicCollection() {
    }

    public static TopicIdCollection ofTopicIds(Collection<Uuid> topics) {
        return new TopicIdCollection(topics);
    }

    public static TopicNameCollection ofTopicNames(Collection<String> topics) {
        return new TopicNameCollection(topics);
    }

    public static final class TopicNameCollection extends TopicCollection {
        private final Collection<String> topicNames;

        private TopicNameCollection(Collection<String> topicNames) {
            this.topicNames = List.copyOf(topicNames);
        }

        public Collection<String> topicNames() {
            return topicNames;
        }
    }

    public static final class TopicIdCollection extends TopicCollection {
        private final Collection<Uuid> topicIds;

        private TopicIdCollection(Collection<Uuid> topicIds) {
            this.topicIds = List.copyOf(topicIds);
        }

        public Collection<Uuid> topicIds() {
            return topicIds;
        }
    }
}
