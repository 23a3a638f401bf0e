package moldau.state.group;

import java.util.List;
import moldau.state.group.offsets.TopicOffsets;
import moldau.wire.message.ListGroupsResponse;

/// A group at one moment, which any thread may read.
///
/// @param membership stays the same object for as long as no record changes the members or their assignments
public record GroupSnapshot(ListGroupsResponse.Group listing, int members, Object membership,
        List<TopicOffsets> offsets) {}
