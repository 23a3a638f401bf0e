package moldau.broker.copy;

import static moldau.broker.copy.CopyFact.FETCHED;
import static moldau.broker.copy.CopyFact.FOLLOWED;
import static moldau.broker.copy.CopyFact.KEEPS_FETCHING;
import static moldau.broker.copy.CopyFact.KEEPS_LEADING;
import static moldau.broker.copy.CopyFact.LEADER_OUT_OF_REACH;
import static moldau.broker.copy.CopyFact.MAJORITY_ELECTS;
import static moldau.broker.copy.CopyFact.NO_LEADER;
import static moldau.broker.copy.CopyFact.NO_VOTER_ANSWERS;
import static moldau.broker.copy.CopyFact.SILENT;
import static moldau.broker.copy.CopyFact.VOTER_ELECTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CopyTableTest {
    /// The facts that one report can give. All others can come with any report.
    private static final List<Set<CopyFact>> OF_REPORTS = List.of(
            Set.of(), Set.of(SILENT), Set.of(LEADER_OUT_OF_REACH), Set.of(FOLLOWED), Set.of(FOLLOWED, KEEPS_LEADING),
            Set.of(FETCHED), Set.of(FETCHED, SILENT), Set.of(FETCHED, KEEPS_FETCHING),
            Set.of(FETCHED, SILENT, KEEPS_FETCHING), Set.of(NO_LEADER), Set.of(NO_LEADER, NO_VOTER_ANSWERS),
            Set.of(NO_LEADER, VOTER_ELECTS), Set.of(NO_LEADER, VOTER_ELECTS, MAJORITY_ELECTS));

    private static void forEachCase(Consumer<Set<CopyFact>> check) {
        Set<CopyFact> rest = EnumSet.allOf(CopyFact.class);
        OF_REPORTS.forEach(rest::removeAll);
        List<CopyFact> free = List.copyOf(rest);
        for (Set<CopyFact> report : OF_REPORTS) {
            for (int bits = 0; bits < 1 << free.size(); bits++) {
                Set<CopyFact> facts = EnumSet.noneOf(CopyFact.class);
                facts.addAll(report);
                for (int i = 0; i < free.size(); i++) Absence.note(facts, free.get(i), (bits >> i & 1) == 1);
                check.accept(facts);
            }
        }
    }

    @Test
    void everyRowDecidesSomeCaseAndNoneBreaksTheRule() {
        Set<CopyTable> unused = EnumSet.allOf(CopyTable.class);

        forEachCase(facts -> {
            assertEquals(CopyTable.row(facts).verdict, CopyTable.decide(facts));
            unused.remove(CopyTable.row(facts));
        });

        assertEquals(Set.of(), unused);
    }

    @Test
    void noNodeWaitsForGoodForAnOriginalOfWhichThereIsNoSign() {
        forEachCase(facts -> {
            if (!facts.contains(CopyFact.AWAY_FOR_A_RESTART) || facts.contains(FOLLOWED)) return;
            assertNotEquals(CopyTable.Verdict.MAY_RETURN, CopyTable.decide(facts), facts::toString);
        });
    }
}
