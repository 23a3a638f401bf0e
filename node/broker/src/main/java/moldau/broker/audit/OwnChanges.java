package moldau.broker.audit;

import java.util.ArrayList;
import java.util.List;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.broker.connection.Asker;
import moldau.broker.controller.ControllerChannel;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.record.MetadataRecord;

/// Audits the changes that no client has requested explicitly, such as auto-created and purged topics.
///
/// A node's own request is audited by the controller that decides it: here if that is in the same process, and
/// otherwise on its listener like any other request. So no client can avoid an entry by calling itself a broker.
public final class OwnChanges {
    private final Audit audit;
    /// Deleted topics that have been purged or undeleted since the last commit was complete.
    private final List<KeptTopic> ended = new ArrayList<>();

    public OwnChanges(Audit audit) {
        this.audit = audit;
    }

    /// Returns a channel that records what it is asked on behalf of a client, such as a topic that is created
    /// automatically.
    public static ControllerChannel forClients(ControllerChannel controller, Audit audit) {
        if (!audit.isOn()) return controller;
        return (asker, question, version, loop, reply) -> {
            if (asker == Asker.SELF) {
                controller.ask(asker, question, version, loop, reply);
            } else if (audit.refusesChanges()) {
                loop.insist(() -> reply.accept(FailedChanges.refusal(question)));
            } else {
                controller.ask(asker, question, version, loop, answer -> {
                    Changes.entries(Actors.of(asker), question, answer, ClusterImage.EMPTY).forEach(audit::record);
                    reply.accept(answer);
                });
            }
        };
    }

    /// This node's controller has answered a request of this node.
    public void answered(Request question, Response answer) {
        if (!audit.isOn() || !Changes.isOne(question)) return;
        Changes.entries(Actor.node("broker"), question, answer, ClusterImage.EMPTY).forEach(audit::record);
    }

    /// Records of the active controller are committed. On its event loop.
    ///
    /// @param before the image without them
    public void committed(List<MetadataRecord> records, ClusterImage before) {
        if (!audit.isOn()) return;
        for (MetadataRecord each : records) if (KeptTopics.endedBy(each, before) instanceof KeptTopic it) ended.add(it);
    }

    /// Records the deleted topics that are gone for good: because their time is over, room was short, or somebody
    /// has purged them. On the controller's event loop, outside a metadata transaction.
    public void reached(ClusterImage image) {
        for (KeptTopic each : ended) {
            if (image.topic(each.id()) != null) continue;
            audit.record(new AuditEntry(Actor.node("controller"), Activity.DELETE, "PurgeTopic",
                    Resource.topic(each.name()).with("id", each.id()), Outcome.SUCCESS));
        }
        ended.clear();
    }
}
