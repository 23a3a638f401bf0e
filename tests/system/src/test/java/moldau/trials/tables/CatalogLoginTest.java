package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.trials.kit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A writer stays logged in to a catalog that checks tokens or signatures.
@Tag("long")
@Tag("services")
class CatalogLoginTest {
    private static final String RUN = "run clicks --interval 200ms";
    private static final int HOUR_SECONDS = 3_600;

    @TempDir
    Path home;

    private CatalogUser user;

    @BeforeEach
    void start() throws Exception {
        user = new CatalogUser(home, "file:" + home.resolve("warehouse"));
        user.send("clicks");
    }

    @AfterEach
    void stop() throws Exception {
        user.close();
    }

    @Test
    void tokensAreRenewedWithoutAnExchangeAndAfterAFailedRenewal() throws Exception {
        var tokens = new TokenCheck(2);
        user.catalog.guardBy(tokens);
        user.set(TokenCheck.SETTING);
        Program writer = user.table(RUN).prints("1 row from");
        Await.until("two renewals", () -> tokens.issued() > 2);
        assertEquals(0, tokens.refusedGrants());

        tokens.setAway(true);
        writer.prints("Away");
        // Iceberg's library makes twelve requests before it gives its token up.
        Await.until("many failed renewals", () -> tokens.refusedGrants() > 16);
        tokens.setAway(false);
        user.send("clicks");

        writer.prints("2 rows from");
    }

    @Test
    void aTokenThatEndsEarlyCostsNoRound() throws Exception {
        var tokens = new TokenCheck(HOUR_SECONDS);
        var forgetsAtCommit = new AtomicBoolean(true);
        user.catalog.guardBy(request -> {
            if (request.isCommit() && forgetsAtCommit.getAndSet(false)) tokens.forgetTokens(401);
            return tokens.apply(request);
        });
        user.set(TokenCheck.SETTING);
        Program writer = user.table(RUN).prints("1 row from");

        tokens.forgetTokens(419);
        user.send("clicks");
        writer.prints("2 rows from");
        tokens.forgetTokens(403);
        user.send("clicks");
        writer.prints("3 rows from");

        assertEquals("", writer.err());
        assertEquals(4, tokens.issued());
    }

    @Test
    void aRefusedTokenIsReadAgainFromItsFile() throws Exception {
        var tokens = new TokenCheck(HOUR_SECONDS);
        user.catalog.guardBy(tokens);
        user.set("catalog.token=" + tokens.issue());
        Program writer = user.table(RUN).prints("1 row from");

        tokens.forgetTokens(401);
        writer.prints("TheTokenIsNotValid");
        user.set("catalog.token=" + tokens.issue());
        user.send("clicks");

        writer.prints("2 rows from");
    }

    @Test
    void requestsToGlueAreSignedWithTheCurrentKeyOfTheBuckets() throws Exception {
        user.catalog.guardBy(new SignatureCheck("eu-central-1/glue", "first", "one", null));
        user.replace("keys", "[default]", "aws_access_key_id=first", "aws_secret_access_key=one");
        user.set("catalog.rest.auth.type=sigv4", "catalog.rest.signing-name=glue", "storage.s3.region=eu-central-1",
                "storage.aws.credentials.file=keys");
        user.table(RUN).endsWith(1).prints("Glue has no database kafka");
        user.catalog.createNamespace(Map.of("location", "file:" + home.resolve("database") + "/"));
        Program writer = user.table(RUN).prints("1 row from");

        user.replace("keys", "[default]", "aws_access_key_id=second", "aws_secret_access_key=two",
                "aws_session_token=session");
        user.catalog.guardBy(new SignatureCheck("eu-central-1/glue", "second", "two", "session"));
        user.send("clicks");

        writer.prints("2 rows from");
        assertEquals("", writer.err());
        assertTrue(Files.isDirectory(home.resolve("database/clicks/data")));
        user.table("status").endsWith(0).prints("clicks");
    }

    @Test
    void icebergsOwnSettingsSignAndAWrongSecretIsRefused() throws Exception {
        user.catalog.guardBy(new SignatureCheck("eu-west-1/execute-api", "id", "right", null));
        user.set("catalog.rest.sigv4-enabled=true", "catalog.rest.signing-region=eu-west-1",
                "catalog.rest.access-key-id=id", "catalog.rest.secret-access-key=env:SECRET");

        user.table("status", "SECRET=right").endsWith(0);
        user.table("status", "SECRET=wrong").endsWith(1).prints("InvalidSignatureException");
    }
}
