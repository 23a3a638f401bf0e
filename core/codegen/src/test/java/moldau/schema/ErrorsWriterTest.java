package moldau.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorsWriterTest {
    @Test
    void aCodeGetsItsConstantNameAndSentence() {
        String java = new ErrorsWriter("# Codes.\n\n0   NONE\n    Success.\n7   LATE retriable\n    It is \"late\".\n")
                .java();

        assertEquals(List.of("public static final short LATE = 7;", "case LATE -> \"LATE\";", "case LATE -> true;",
                "case LATE -> \"It is \\\"late\\\".\";"),
                java.lines().filter(line -> line.contains("LATE")).map(String::strip).toList());
    }

    @Test
    void whatIsWrongIsToldWithItsLine() {
        assertEquals("error.codes:1: expected: NUMBER NAME [retriable]", complaint("1 A retryable\n    One.\n"));
        assertEquals("error.codes:2: expected the sentence of A, after four spaces", complaint("1 A\n2 B\n    Two.\n"));
        assertEquals("error.codes:3: expected a number above 1", complaint("1 A\n    One.\n1 B\n    Two.\n"));
        assertEquals("error.codes:3: A has a number already", complaint("1 A\n    One.\n2 A\n    Two.\n"));
    }

    private static String complaint(String text) {
        return assertThrows(Complaint.class, () -> new ErrorsWriter(text)).getMessage();
    }
}
