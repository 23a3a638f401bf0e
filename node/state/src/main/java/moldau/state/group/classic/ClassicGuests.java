package moldau.state.group.classic;

import java.util.List;
import moldau.state.Decision;
import moldau.state.group.common.Caller;
import moldau.state.group.common.GroupRecord;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;

/// Answers the requests of the classic protocol whose group is a consumer group (KIP-848). Such members exist while
/// an application moves from one protocol to the other.
public interface ClassicGuests {
    /// Whether the id belongs to a consumer group. The other methods are only called for such a group.
    boolean isHost(String groupId);

    Decision<GroupRecord, JoinGroupResponse> join(Caller caller, JoinGroupRequest request);

    Decision<GroupRecord, SyncGroupResponse> sync(Caller caller, SyncGroupRequest request);

    Decision<GroupRecord, HeartbeatResponse> heartbeat(Caller caller, HeartbeatRequest request);

    Decision<GroupRecord, LeaveGroupResponse> leave(
            String groupId, Caller caller, List<LeaveGroupRequest.Member> leaving);
}
