package moldau.state.share;

import moldau.wire.Errors;

/// A share coordinator's answer to any [StateQuestion].
///
/// @param why words for `error`; null if it speaks for itself
/// @param progress as it is stored, for those who read or summarize
public record StateAnswer(short error, String why, int stateEpoch, int leaderEpoch, ShareProgress progress) {
    public static final StateAnswer DONE = refusal(Errors.NONE, null);

    public static StateAnswer refusal(short error, String why) {
        return new StateAnswer(error, why, 0, 0, ShareProgress.NONE);
    }

    public boolean isRefusal() {
        return error != Errors.NONE;
    }
}
