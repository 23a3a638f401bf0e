package moldau.state.group.streams;

import java.util.List;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// The result of a streams group heartbeat.
///
/// @param missing the internal topics that the broker must create on the member's behalf
public record StreamsAnswer(StreamsGroupHeartbeatResponse response, List<TopicInfo> missing) {
    /// The response to a heartbeat that is refused.
    public static StreamsGroupHeartbeatResponse refusal(short error, String why) {
        return StreamsGroupHeartbeatResponse.DEFAULT.withErrorCode(error).withErrorMessage(why).withStatus(List.of());
    }
}
