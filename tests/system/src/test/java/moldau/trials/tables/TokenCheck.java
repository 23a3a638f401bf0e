package moldau.trials.tables;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import moldau.trials.tables.GuardedCatalog.Answer;
import moldau.trials.tables.GuardedCatalog.Request;

/// A token service that has only OAuth's grant for client credentials, and a guard that wants its tokens.
final class TokenCheck implements Function<Request, Answer> {
    static final String SETTING = "catalog.credential=writer:secret";

    private final int lifeSeconds;
    private final Map<String, Long> deadlinesNanos = new HashMap<>();
    private int issued;
    private int refusedGrants;
    private int refusalStatus = 401;
    private boolean isAway;

    TokenCheck(int lifeSeconds) {
        this.lifeSeconds = lifeSeconds;
    }

    @Override
    public synchronized Answer apply(Request request) {
        if (request.uri().getPath().endsWith("/oauth/tokens")) return grant(request.body());
        String token = String.valueOf(request.headers().getFirst("Authorization")).replace("Bearer ", "");
        return isValid(token) ? null : Answer.error(refusalStatus, "TheTokenIsNotValid");
    }

    private Answer grant(String form) {
        if (isAway || !form.contains("grant_type=client_credentials") || !form.contains("client_secret=secret")) {
            refusedGrants++;
            return isAway ? Answer.error(503, "Away") : new Answer(400, "{\"error\": \"invalid_grant\"}");
        }
        return new Answer(200, """
                {"access_token": "%s", "token_type": "bearer", "expires_in": %d}""".formatted(issue(), lifeSeconds));
    }

    synchronized String issue() {
        String token = UUID.randomUUID().toString();
        deadlinesNanos.put(token, System.nanoTime() + TimeUnit.SECONDS.toNanos(lifeSeconds));
        issued++;
        return token;
    }

    private boolean isValid(String token) {
        return deadlinesNanos.containsKey(token) && System.nanoTime() - deadlinesNanos.get(token) < 0;
    }

    /// As a catalog does that restarts with another key for its tokens.
    synchronized void forgetTokens(int status) {
        deadlinesNanos.clear();
        refusalStatus = status;
    }

    synchronized void setAway(boolean is) {
        isAway = is;
    }

    synchronized int issued() {
        return issued;
    }

    synchronized int refusedGrants() {
        return refusedGrants;
    }
}
