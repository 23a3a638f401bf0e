package moldau.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.broker.config.ShareGroupSettings;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.status.DeadLetterSetup;
import moldau.status.DeadLetterSetup.TopicState;
import moldau.wire.Errors;

/// Checks that each queue can write its dead letters once the whole plan is carried out.
final class DeadLetterCheck {
    private static final String CREATES = ShareGroupSettings.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE.key();

    private final PlanDraft draft;
    private final UnaryOperator<String> flawOfName;
    private final Function<String, TopicState> stateNow;

    /// Looks up all dead-letter topics that the file's groups have, or will have.
    DeadLetterCheck(PlanDraft draft) {
        this.draft = draft;
        var topics = new TreeSet<String>();
        draft.groups.forEach((group, settings) -> {
            String next = settings.value(DeadLetterSetup.TOPIC).strip();
            if (!next.isEmpty()) topics.addAll(List.of(next, topicNow(group)));
        });
        topics.remove("");
        this.flawOfName = topics.isEmpty() ? _ -> null : DeadLetterSetup.nameCheck(draft.cluster.admin());
        this.stateNow = TopicState.of(draft.cluster.admin(), topics);
    }

    /// Warns of each queue that will be unable to write dead letters, and returns a loss for each that can today.
    List<FileProblem> losses() {
        var losses = new ArrayList<FileProblem>();
        draft.groups.forEach((group, settings) -> {
            String topic = settings.value(DeadLetterSetup.TOPIC).strip();
            String flaw;
            try {
                flaw = topic.isEmpty() ? null : flaw(topic);
            } catch (Refused e) {
                draft.warn("group " + group + ": its dead-letter topic cannot be checked: " + e.getMessage());
                return;
            }
            if (flaw == null) return;
            String text = "group " + group + ": " + flaw;
            if (leavesWorkingTopic(group, topic)) losses.add(settings.problem(DeadLetterSetup.TOPIC, text));
            else draft.warn(text);
        });
        if (!draft.deletedTopics.isEmpty()) warnOfUnlistedQueues();
        return losses;
    }

    private void warnOfUnlistedQueues() {
        try {
            GroupSection.read(draft.cluster, name -> !draft.groups.containsKey(name)).forEach((group, own) -> {
                String topic = own.getOrDefault(DeadLetterSetup.TOPIC, "");
                if (!draft.deletedTopics.contains(topic)) return;
                draft.warn("group " + group + " writes its dead letters to " + topic + ", which is deleted");
            });
        } catch (Refused | Unreachable e) {
            if (e instanceof Refused it && it.code() == Errors.UNSUPPORTED_VERSION) return;
            draft.warn("a deleted topic may take the dead letters of a queue: " + e.getMessage());
        }
    }

    private String flaw(String topic) {
        if (flawOfName.apply(topic) instanceof String flaw) return flaw;
        TopicState state = stateAfterPlan(topic);
        boolean isCreated = state == TopicState.MISSING && !"false".equals(draft.brokerSettings().get(CREATES));
        return isCreated ? null : state.flaw(topic);
    }

    private TopicState stateAfterPlan(String topic) {
        if (draft.deletedTopics.contains(topic)) return TopicState.MISSING;
        WantedSettings listed = draft.topics.get(topic);
        if (listed == null) return stateNow.apply(topic);
        return Boolean.parseBoolean(listed.value(DeadLetterSetup.ENABLE)) ? TopicState.ENABLED : TopicState.NOT_ENABLED;
    }

    /// A change of the dead-letter topic itself is a loss of that topic's step.
    private boolean leavesWorkingTopic(String group, String next) {
        String now = topicNow(group);
        if (now.isEmpty() || now.equals(next) || flawOfName.apply(now) != null) return false;
        try {
            return stateNow.apply(now) == TopicState.ENABLED;
        } catch (Refused e) {
            // A topic that the user may not describe may well be working.
            return e.code() != Errors.INVALID_TOPIC_EXCEPTION;
        }
    }

    private String topicNow(String group) {
        return draft.groupsBefore.getOrDefault(group, Map.of()).getOrDefault(DeadLetterSetup.TOPIC, "").strip();
    }
}
