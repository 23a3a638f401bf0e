package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.settings.Secret;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenRequest;
import org.junit.jupiter.api.Test;

/// How long a delegation token is good, for periods at both ends.
final class TokensTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long DAY_MS = 86_400_000;
    private static final String OWNER = "User:alice";

    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);
    private TokenRules rules = new TokenRules(new Secret("secret"), 7 * DAY_MS, DAY_MS, false);

    @Test
    void aRenewalGrantsAtMostTheExpiryTime() {
        byte[] hmac = create().hmac();

        for (long periodMs : new long[] {Long.MIN_VALUE, -1, 0, DAY_MS + 1, Long.MAX_VALUE}) {
            assertEquals(NOW_MS + DAY_MS, renew(hmac, periodMs), "for " + periodMs);
        }
        assertEquals(NOW_MS + 1, renew(hmac, 1));
    }

    @Test
    void expiringInTheFarFutureEndsATokenAtItsMaximumLifetime() {
        var request = ExpireDelegationTokenRequest.DEFAULT
                .withHmac(create().hmac()).withExpiryTimePeriodMs(Long.MAX_VALUE);

        assertEquals(NOW_MS + 7 * DAY_MS, tokens().expire(request, OWNER).answer().expiryTimestampMs());
    }

    @Test
    void theLargestLimitsMakeATokenThatNeverExpires() {
        rules = new TokenRules(rules.secret(), Long.MAX_VALUE, Long.MAX_VALUE, false);

        CreateDelegationTokenResponse token = create();

        assertEquals(Long.MAX_VALUE, token.maxTimestampMs());
        assertEquals(Long.MAX_VALUE, token.expiryTimestampMs());
        assertEquals(Long.MAX_VALUE, renew(token.hmac(), -1));
    }

    @Test
    void aTokenIsListedByItsRenewerToo() {
        var request = CreateDelegationTokenRequest.DEFAULT
                .withRenewers(List.of(new CreateDelegationTokenRequest.Renewer("User", "bob")));
        tokens().create(request, OWNER, "id").records().forEach(fold::apply);

        assertEquals(List.of(1, 1, 0), Stream.of("alice", "bob", "carol").map(name -> tokens().describe(
                new DescribeDelegationTokenRequest(List.of(new DescribeDelegationTokenRequest.Owner("User", name))),
                OWNER).tokens().size()).toList());
    }

    private CreateDelegationTokenResponse create() {
        var decision = tokens().create(CreateDelegationTokenRequest.DEFAULT, OWNER, "id");
        decision.records().forEach(fold::apply);
        return decision.answer();
    }

    private long renew(byte[] hmac, long periodMs) {
        var request = RenewDelegationTokenRequest.DEFAULT.withHmac(hmac).withRenewPeriodMs(periodMs);
        return tokens().renew(request, OWNER).answer().expiryTimestampMs();
    }

    private Tokens tokens() {
        return new Tokens(fold.image(), rules, NOW_MS);
    }
}
