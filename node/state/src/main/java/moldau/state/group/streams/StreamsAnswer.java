package moldau.state.group.streams;

import java.util.List;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// What comes of a heartbeat in a streams group.
///
/// @param missing internal topics that the broker is to make in the member's name
public record StreamsAnswer(StreamsGroupHeartbeatResponse response, List<TopicInfo> missing) {
    /// The response to a heartbeat that is refused.
    public static StreamsGroupHeartbeatResponse refusal(short error, String why) {
        return StreamsGroupHeartbeatResponse.DEFAULT.withErrorCode(error).withErrorMessage(why).withStatus(List.of());
    }
}
