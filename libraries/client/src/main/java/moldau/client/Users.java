package moldau.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Internal;
import moldau.base.settings.Secret;
import moldau.client.engine.admin.BulkUsers;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Administers SCRAM users (KIP-554). Only salted hashes are sent, and passwords never leave this process. Every method
/// blocks, as in [Admin].
public final class Users {
    private final Links links;

    Users(Links links) {
        this.links = links;
    }

    /// Sets or replaces a user's password.
    ///
    /// @param iterations the hash iterations, at least [ScramMechanism#ITERATIONS_MIN]
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public void set(String user, ScramMechanism mechanism, int iterations, Secret password) {
        alter(BulkUsers.upsertion(user, mechanism, iterations, password));
    }

    /// Removes a user's credential for one mechanism.
    ///
    /// @throws Refused if the user has no such credential
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public void remove(String user, ScramMechanism mechanism) {
        alter(BulkUsers.deletion(user, mechanism));
    }

    /// Sends a prepared request, which holds salted hashes instead of passwords.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public void alter(AlterUserScramCredentialsRequest request) {
        for (var each : links.askAny(request, AlterUserScramCredentialsResponse.class).results()) {
            Refused.check(each.errorCode(), "user " + each.user(), each.errorMessage());
        }
    }

    /// Returns the mechanisms of each user, with their iterations. Users without credentials are left out.
    ///
    /// @param users empty for all users
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public Map<String, Map<ScramMechanism, Integer>> describe(List<String> users) {
        var asked = new ArrayList<DescribeUserScramCredentialsRequest.User>();
        for (String each : users) asked.add(new DescribeUserScramCredentialsRequest.User(each));
        // Null means all users too, but Apache Kafka never answers it to a caller who is not authorized.
        var answer = links.askAny(new DescribeUserScramCredentialsRequest(asked),
                DescribeUserScramCredentialsResponse.class);
        Refused.check(answer.errorCode(), "users", answer.errorMessage());
        var found = new TreeMap<String, Map<ScramMechanism, Integer>>();
        for (var each : answer.results()) {
            if (each.errorCode() == Errors.RESOURCE_NOT_FOUND) continue;
            Refused.check(each.errorCode(), "user " + each.user(), each.errorMessage());
            var mechanisms = new TreeMap<ScramMechanism, Integer>();
            for (var one : each.credentialInfos()) {
                ScramMechanism mechanism = ScramMechanism.of(one.mechanism());
                if (mechanism != null) mechanisms.put(mechanism, one.iterations());
            }
            found.put(each.user(), mechanisms);
        }
        return found;
    }
}
