package moldau.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import moldau.base.fault.Malformed;
import moldau.base.settings.Secret;
import org.junit.jupiter.api.Test;

/// What a client says to log in, held to the examples of the standards.
class ExchangeTest {
    private static final String FIRST = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,"
            + "s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";

    /// RFC 7677, section 3.
    @Test
    void scramIsSpokenAsInItsStandard() {
        Exchange exchange = scram();

        assertEquals("n,,n=user,r=rOprNGfwEbeRWgbNEkqO", text(exchange.answer(new byte[0])));
        assertEquals("c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,"
                + "p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", text(exchange.answer(ScramText.utf8(FIRST))));
        assertNull(exchange.answer(ScramText.utf8("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=")));
    }

    @Test
    void aServerThatDoesNotKnowThePasswordIsNotBelieved() {
        for (String last : new String[] {"v=AAAA", "e=invalid-proof", "v=?", ""}) {
            Exchange exchange = scram();
            exchange.answer(new byte[0]);
            exchange.answer(ScramText.utf8(FIRST));
            assertThrows(Malformed.class, () -> exchange.answer(ScramText.utf8(last)), last);
        }
    }

    @Test
    void aServerMustBuildOnOurNonceAndAskForEnoughWork() {
        for (String first : new String[] {
            "r=other,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
            "r=rOprNGfwEbeRWgbNEkqO,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
            "r=rOprNGfwEbeRWgbNEkqOx,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=1",
            "r=rOprNGfwEbeRWgbNEkqOx,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=99999999999",
            "r=rOprNGfwEbeRWgbNEkqOx,i=4096"}) {
            Exchange exchange = scram();
            exchange.answer(new byte[0]);
            assertThrows(Malformed.class, () -> exchange.answer(ScramText.utf8(first)), first);
        }
    }

    @Test
    void plainSaysAllAtOnce() {
        Exchange exchange = Exchange.of(new Credentials("PLAIN", "alice", new Secret("s,e=c"), false), "", "");

        assertEquals("\0alice\0s,e=c", text(exchange.answer(new byte[0])));
        assertNull(exchange.answer(new byte[0]));
    }

    private static Exchange scram() {
        var user = new Credentials("SCRAM-SHA-256", "user", new Secret("pencil"), false);
        return Exchange.of(user, "rOprNGfwEbeRWgbNEkqO", "");
    }

    private static String text(byte[] bytes) {
        return ScramText.text(bytes);
    }
}
