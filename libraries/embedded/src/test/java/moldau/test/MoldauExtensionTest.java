package moldau.test;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(MoldauExtension.class)
class MoldauExtensionTest {
    private static final List<Moldau> EARLIER = new ArrayList<>();
    private Moldau prepared;

    @BeforeEach
    void prepare(Moldau node) {
        prepared = node;
    }

    @Nested
    class ByItself {
        @RepeatedTest(2)
        void eachTestHasANodeOfItsOwn(Moldau node) {
            assertSame(prepared, node);
            for (Moldau each : EARLIER) assertTrue(each.life().isEmpty(), "closed after its test");
            EARLIER.add(node.createTopic("orders", 1));
        }
    }

    @Nested
    class Together {
        private static Moldau shared;

        @BeforeAll
        static void share(Moldau node) {
            shared = node;
        }

        @RepeatedTest(2)
        void theClassSharesOne(Moldau node) {
            assertSame(shared, node);
            assertTrue(node.life().isPresent());
        }
    }

    @AfterAll
    static void theSharedOneWasClosedWithItsClass() {
        assertTrue(Together.shared == null || Together.shared.life().isEmpty());
    }
}
