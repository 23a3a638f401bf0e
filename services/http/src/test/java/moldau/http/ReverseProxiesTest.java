package moldau.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReverseProxiesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.1 | 192.0.2.9                      | 192.0.2.1
            10.0.0.1  | ''                             | 10.0.0.1
            10.0.0.1  | 192.0.2.9, 192.0.2.1           | 192.0.2.1
            10.0.0.1  | 192.0.2.9;192.0.2.1 , 10.0.0.2 | 192.0.2.1
            10.0.0.1  | 192.0.2.1:4711                 | 192.0.2.1
            10.0.0.1  | [2001:DB8::1]:4711             | 2001:db8:0:0:0:0:0:1
            10.0.0.1  | 192.0.2.9, unknown             | 10.0.0.1
            10.0.0.1  | 127.0.0.1                      | 10.0.0.1
            10.0.0.1  | ::1                            | 10.0.0.1
            """)
    void onlyWhatATrustedProxyHasWrittenCounts(String peer, String headers, String caller) {
        assertEquals(caller, new ReverseProxies(it -> it.startsWith("10.")).caller(peer, List.of(headers.split(";"))));
    }
}
