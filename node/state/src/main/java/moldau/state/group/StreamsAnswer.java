package moldau.state.group;

import java.util.List;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// What comes of a heartbeat in a streams group.
///
/// @param missing internal topics that the broker is to make in the member's name
public record StreamsAnswer(StreamsGroupHeartbeatResponse response, List<TopicInfo> missing) {}
