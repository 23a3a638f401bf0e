package moldau.client.engine.admin;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.settings.Secret;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeClusterResponse.OwnAccess;

/// A SCRAM user as people think of one: a name with one password for all mechanisms, and with what ACLs allow it.
public final class UserAccount {
    /// The mechanism of a new user.
    public static final ScramMechanism MECHANISM = ScramMechanism.SHA_512;
    /// It is twice Kafka's minimum, which makes a stolen credential harder to crack.
    public static final int ITERATIONS = 8_192;

    private final ClusterAdmin admin;
    private final String name;
    private final Map<ScramMechanism, Integer> iterations;

    /// Asks the cluster which credentials the user has.
    public UserAccount(ClusterAdmin admin, String name) {
        this.admin = admin;
        this.name = name;
        this.iterations = admin.users().describe(List.of(name)).getOrDefault(name, Map.of());
    }

    public boolean exists() {
        return !iterations.isEmpty();
    }

    /// Sets the password in all mechanisms that the user has, because the old one would otherwise stay valid. A
    /// credential that has this password already stays as it is, so that the user's clients need not log in again.
    ///
    /// @param addsUsual whether a user who has only another mechanism gets [#MECHANISM] too
    public void setPassword(Secret password, boolean addsUsual) {
        var wanted = new TreeMap<>(iterations);
        if (addsUsual || !exists()) wanted.putIfAbsent(MECHANISM, ITERATIONS);
        if (exists()) wanted.keySet().removeAll(admin.users().withPassword(name, password).keySet());
        wanted.forEach((mechanism, count) -> admin.users().set(name, mechanism, count, password));
    }

    /// Returns the allow ACLs that name the user. Deny ACLs give a namesake nothing, and may be all that restrains a
    /// certificate of that name, so they are never touched.
    public List<AclRow> allowAcls() {
        var answer = admin.acls().describeRequest(new AclRow(ResourceType.ANY.code(), null, PatternType.ANY.code(),
                new PrincipalName(PrincipalName.USER, name).toString(), null, AclOperation.ANY.code(),
                AclPermission.ALLOW.code())).await();
        return answer.errorCode() == Errors.SECURITY_DISABLED ? List.of() : AdminAcls.listed(answer);
    }

    /// Whether ACLs can be deleted without the risk that a resource loses its last one, and so is open to everybody.
    public boolean areAclsSafeToDelete() {
        return admin.observations().ownAccess().await().ownAccess() instanceof OwnAccess broker
                && !broker.isOpenWithoutAcl();
    }

    /// Deletes the user's credentials. The controller ends the user's delegation tokens with them.
    public void removeCredentials() {
        for (ScramMechanism each : iterations.keySet()) admin.users().remove(name, each);
    }

    public void deleteAcls(List<AclRow> acls) {
        if (!acls.isEmpty()) admin.acls().delete(acls, it -> it).await().all();
    }

    /// Gives a new user the ACLs that a removed namesake has left.
    public void adoptAcls(List<AclRow> acls) {
        if (!acls.isEmpty()) admin.acls().create(acls, it -> it).await().all();
    }
}
