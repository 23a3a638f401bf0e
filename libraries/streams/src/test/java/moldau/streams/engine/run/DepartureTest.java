package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.streams.engine.group.Directions;
import moldau.streams.engine.run.Handover.Next;
import org.junit.jupiter.api.Test;

class DepartureTest {
    @Test
    void aThreadWhoseGroupDoesNotAnswerLeavesIt() {
        var departure = new Handover(0, 30_000, 60_000);

        assertEquals(Next.ASK, departure.next(0, true));
        assertEquals(Next.REST, departure.next(4_999, false));
        assertEquals(Next.LEAVE_UNANSWERED, departure.next(5_000, false));
    }

    @Test
    void soDoesOneWhoseTimeEndsBeforeTheAnswer() {
        var departure = new Handover(0, 30_000, 2_000);

        assertEquals(Next.ASK, departure.next(0, true));
        assertEquals(Next.LEAVE_UNANSWERED, departure.next(2_000, false));
    }

    @Test
    void aThreadWhoseTasksNobodyTakesKeepsItsPlace() {
        var departure = new Handover(0, 30_000, 60_000);
        departure.next(0, true);

        departure.answered(Directions.Leave.UNHEARD, 100);

        assertEquals(Next.GIVE_UP, departure.next(6_000, true));
    }
}
