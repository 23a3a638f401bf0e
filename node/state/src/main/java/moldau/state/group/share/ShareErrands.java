package moldau.state.group.share;

import java.util.List;
import moldau.state.share.ShareStateRequest;

/// A response, together with the requests to send to share coordinators on the group's behalf. Pass their results to
/// [ShareOffsets#stateRequestsDone].
public record ShareErrands<A>(A answer, List<ShareStateRequest> questions) {
    static <A> ShareErrands<A> none(A answer) {
        return new ShareErrands<>(answer, List.of());
    }
}
