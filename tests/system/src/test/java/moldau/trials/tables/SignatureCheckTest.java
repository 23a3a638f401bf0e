package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.sun.net.httpserver.Headers;
import java.net.URI;
import moldau.trials.tables.GuardedCatalog.Request;
import org.junit.jupiter.api.Test;

class SignatureCheckTest {
    /// The case `get-vanilla` of AWS's test suite for Signature Version 4.
    @Test
    void itAgreesWithAws() {
        Headers headers = Headers.of("Host", "example.amazonaws.com", "X-Amz-Date", "20150830T123600Z", "Authorization",
                "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/service/aws4_request,"
                        + " SignedHeaders=host;x-amz-date,"
                        + " Signature=5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31");
        var check = new SignatureCheck("us-east-1/service", "AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY",
                null);

        assertNull(check.apply(new Request("GET", URI.create("/"), headers, "")));
        assertEquals(403, check.apply(new Request("GET", URI.create("/"), headers, "another body")).status());
    }
}
