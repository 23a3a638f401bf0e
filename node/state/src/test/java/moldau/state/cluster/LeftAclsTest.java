package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsRequest.Deletion;
import moldau.wire.message.AlterUserScramCredentialsRequest.Upsertion;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.DeleteAclsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When the name of a removed user is free again.
final class LeftAclsTest {
    private static final byte SHA_256 = 1;
    private static final byte SHA_512 = 2;

    private final Stage stage = new Stage();

    /// The ACLs come first, as some operators create them.
    @BeforeEach
    void addBob() {
        stage.rules.authorizer = "an authorizer";
        create("orders", AclPermission.ALLOW);
        create("sales", AclPermission.ALLOW);
        create("wages", AclPermission.DENY);
        assertEquals(Errors.NONE, alter(List.of(), List.of(password(SHA_512))));
    }

    @Test
    void eachAllowAclHasToBeDeletedOrCreatedAgain() {
        remove(SHA_512);
        assertEquals(List.of("orders", "sales", "wages"), topics());
        assertEquals(Errors.POLICY_VIOLATION, alter(List.of(), List.of(password(SHA_256))));

        create("orders", AclPermission.ALLOW);
        assertEquals(Errors.POLICY_VIOLATION, alter(List.of(), List.of(password(SHA_512))));

        stage.ask(it -> it.deleteAcls(new DeleteAclsRequest(List.of(new DeleteAclsRequest.Filter(
                ResourceType.TOPIC.code(), "sales", PatternType.ANY.code(), null, null, AclOperation.ANY.code(),
                AclPermission.ANY.code())))));
        assertEquals(Errors.NONE, alter(List.of(), List.of(password(SHA_512))));
        assertEquals(List.of("orders", "wages"), topics());
    }

    @Test
    void aUserWhoChangesTheMechanismIsNotRemoved() {
        assertEquals(Errors.NONE, alter(List.of(new Deletion("bob", SHA_512)), List.of(password(SHA_256))));
        assertEquals(Errors.NONE, alter(List.of(), List.of(password(SHA_512))));
        remove(SHA_256);

        assertEquals(0, LeftAcls.of(stage.image().acls()).size());
    }

    @Test
    void withoutAnAuthorizerNoAclHoldsAName() {
        remove(SHA_512);
        stage.rules.authorizer = "";

        assertEquals(Errors.NONE, alter(List.of(), List.of(password(SHA_512))));
    }

    private void create(String topic, AclPermission permission) {
        stage.ask(it -> it.createAcls(new CreateAclsRequest(List.of(new CreateAclsRequest.Creation(
                ResourceType.TOPIC.code(), topic, PatternType.LITERAL.code(), "User:bob", "*", AclOperation.READ.code(),
                permission.code())))));
    }

    private List<String> topics() {
        var topics = new ArrayList<String>();
        stage.image().acls().each((_, acl) -> topics.add(acl.resourceName()));
        return topics.stream().sorted().toList();
    }

    private static Upsertion password(byte mechanism) {
        return new Upsertion("bob", mechanism, 4096, new byte[] {1}, new byte[] {2});
    }

    private void remove(byte mechanism) {
        assertEquals(Errors.NONE, alter(List.of(new Deletion("bob", mechanism)), List.of()));
    }

    private short alter(List<Deletion> deletions, List<Upsertion> upsertions) {
        var request = AlterUserScramCredentialsRequest.DEFAULT.withDeletions(deletions).withUpsertions(upsertions);
        return stage.ask(it -> it.alterUserScramCredentials(request)).results().getFirst().errorCode();
    }
}
