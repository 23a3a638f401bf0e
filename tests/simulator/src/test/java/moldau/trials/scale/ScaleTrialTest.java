package moldau.trials.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("slow")
class ScaleTrialTest {
    @Test
    void aClusterComesThroughEveryStepWhileWorkTakesTime() {
        var rows = new ArrayList<String>();

        new ScaleTrial(5, 200, 2, rows::add).run(1);

        assertEquals(8, rows.size(), rows::toString);
        assertTrue(rows.getLast().contains("the active controller is killed"), rows::toString);
    }
}
