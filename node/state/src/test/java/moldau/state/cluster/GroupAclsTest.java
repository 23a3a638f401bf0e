package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.state.access.AclSubject;
import moldau.state.access.Authorizer;
import moldau.state.access.UserGroups;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.UnregisterBrokerRequest;
import org.junit.jupiter.api.Test;

/// Whom an ACL for a group matches, and when the controller accepts one.
final class GroupAclsTest {
    /// The levels of `moldau.version` that the nodes of each kind list.
    private static final short APACHE = 0;
    private static final short EARLIER = 1;
    private static final short CURRENT = Capability.GROUP_ACLS.level();

    private Stage stage = new Stage();

    @Test
    void aDenyOfAnyGroupOrOfTheUserWins() {
        create("Group:billing", AclPermission.ALLOW);
        create("User:bob", AclPermission.ALLOW);
        create("Group:interns", AclPermission.DENY);
        create("User:eve", AclPermission.DENY);

        assertTrue(reads("alice", UserGroups.of(List.of("billing", "other"))));
        assertFalse(reads("alice", UserGroups.of(List.of("Billing", "bob", "*"))));
        assertFalse(reads("billing", UserGroups.NONE));
        assertFalse(reads("alice", UserGroups.of(List.of("billing", "interns"))));
        assertFalse(reads("bob", UserGroups.of(List.of("interns"))));
        assertFalse(reads("eve", UserGroups.of(List.of("billing"))));
        assertTrue(reads("bob", UserGroups.NONE));
    }

    @Test
    void unknownGroupsGetEveryDenyAndNoAllow() {
        create("Group:*", AclPermission.ALLOW);
        create("User:bob", AclPermission.ALLOW);
        assertTrue(reads("alice", UserGroups.of(List.of("any"))));
        assertFalse(reads("alice", UserGroups.NONE));
        assertFalse(reads("alice", UserGroups.UNKNOWN));
        assertTrue(reads("bob", UserGroups.UNKNOWN));

        create("Group:interns", AclPermission.DENY);
        assertFalse(reads("bob", UserGroups.UNKNOWN));
    }

    @Test
    void aBrokerThatWouldIgnoreItPreventsTheAcl() {
        for (short level : new short[] {APACHE, EARLIER}) {
            assertEquals(Errors.NONE, registerBroker(2, level));
            assertRefused("Broker 2 runs Apache Kafka or an older release");
            assertEquals(Errors.NONE, create("User:bob", AclPermission.DENY).errorCode());
            stage.ask(it -> it.unregisterBroker(UnregisterBrokerRequest.DEFAULT.withBrokerId(2)));
        }
        registerBroker(2, CURRENT);
        assertEquals(Errors.NONE, create("Group:interns", AclPermission.DENY).errorCode());
    }

    @Test
    void aControllerThatWouldIgnoreItPreventsTheAcl() {
        registerController(List.of());
        assertRefused("Controller 7 runs Apache Kafka or an older release");

        registerController(List.of(
                new ControllerRegistrationRequest.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, CURRENT)));
        assertEquals(Errors.NONE, create("Group:interns", AclPermission.DENY).errorCode());
    }

    @Test
    void controllersThatCannotRegisterPreventTheAcl() {
        stage = new Stage(ControllerLimits.of(1, Stage.CLUSTER).withIdleMs(0)
                .withBootstrap(Bootstrap.atFormat(Features.METADATA_3_6_IV1)), 1);

        assertRefused("metadata.version 3.7-IV0");
    }

    @Test
    void onlyADenyKeepsAnOlderBrokerOut() {
        create("Group:billing", AclPermission.ALLOW);
        assertEquals(Errors.NONE, registerBroker(2, APACHE));
        stage.ask(it -> it.unregisterBroker(UnregisterBrokerRequest.DEFAULT.withBrokerId(2)));

        create("Group:interns", AclPermission.DENY);
        assertEquals(Errors.UNSUPPORTED_VERSION, registerBroker(2, APACHE));
        assertEquals(Errors.UNSUPPORTED_VERSION, registerBroker(2, EARLIER));
        assertEquals(Errors.NONE, registerBroker(2, CURRENT));
    }

    /// An earlier release has stored the ACL, and one of its controllers is still there.
    @Test
    void duringAnUpgradeOlderBrokersCanRestart() {
        create("Group:interns", AclPermission.DENY);
        registerController(List.of());

        assertEquals(Errors.NONE, registerBroker(2, EARLIER));
    }

    private void assertRefused(String why) {
        int before = stage.image().acls().size();
        CreateAclsResponse.Creation result = create("Group:interns", AclPermission.DENY);

        assertEquals(Errors.INVALID_REQUEST, result.errorCode());
        assertTrue(result.errorMessage().contains(why), result.errorMessage());
        assertEquals(before, stage.image().acls().size());
    }

    private CreateAclsResponse.Creation create(String principal, AclPermission permission) {
        var acl = new CreateAclsRequest.Creation(ResourceType.TOPIC.code(), "orders", PatternType.LITERAL.code(),
                principal, Acl.ANY, AclOperation.READ.code(), permission.code());
        return stage.ask(it -> it.createAcls(new CreateAclsRequest(List.of(acl)))).results().getFirst();
    }

    private boolean reads(String user, UserGroups groups) {
        return new Authorizer(stage.image().acls(), Set.of(), false)
                .allows(new AclSubject("User:" + user, "10.0.0.1", groups), AclOperation.READ, ResourceType.TOPIC,
                        "orders");
    }

    private short registerBroker(int id, short level) {
        BrokerRegistrationRequest request = Stage.registration(id, 1);
        var features = new ArrayList<>(request.features());
        var ours = new BrokerRegistrationRequest.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, level);
        if (level != APACHE) features.add(ours);
        return stage.register(request.withFeatures(features)).errorCode();
    }

    private void registerController(List<ControllerRegistrationRequest.Feature> features) {
        stage.ask(it -> it.registerController(
                ControllerRegistrationRequest.DEFAULT.withControllerId(7).withFeatures(features)));
    }
}
