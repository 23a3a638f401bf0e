package moldau.state.group.share;

import java.util.List;
import moldau.state.share.StateQuestion;

/// An answer, and what share coordinators are to be asked on a group's behalf. What came of it is told to
/// [ShareOffsets#errandsDone].
public record ShareErrands<A>(A answer, List<StateQuestion> questions) {
    static <A> ShareErrands<A> none(A answer) {
        return new ShareErrands<>(answer, List.of());
    }
}
