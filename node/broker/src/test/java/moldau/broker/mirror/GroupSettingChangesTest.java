package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;
import org.junit.jupiter.api.Test;

class GroupSettingChangesTest {
    private static boolean holdsUpPromotion(String unreadable, boolean mayDelay) {
        var notes = new MirrorNotes();
        var refusal = DescribeConfigsResponse.Resource.DEFAULT.withResourceName(unreadable)
                .withErrorCode(Errors.GROUP_AUTHORIZATION_FAILED);
        new GroupSettingChanges(null, null, Set.of("billing", "jobs"), Set.of("jobs"), notes).theirs(refusal, mayDelay);
        assertTrue(notes.of("old").getFirst().text().contains(unreadable));
        return notes.hasLeftOut();
    }

    @Test
    void unreadableSettingsAreNamedAndHoldUpOnlyAQueueThatMayHaveDelays() {
        assertFalse(holdsUpPromotion("billing", true));
        assertFalse(holdsUpPromotion("jobs", false));
        assertTrue(holdsUpPromotion("jobs", true));
    }
}
