package moldau.state.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadershipTest {
    private static final String JOBS = "jobs";
    private static final String LETTERS = "dlq.jobs";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | false | ALLOW User:ann READ jobs *
            true  | false | ALLOW User:ann READ jobs *, ALLOW User:ann ALL dlq. *
            true  | false | ALLOW User:ann READ * *, ALLOW User:root READ dlq. *, ALLOW User:bob WRITE dlq. *
            true  | false | ALLOW Group:ops READ * *, DENY User:bob READ * *
            true  | false | ALLOW User:ann READ * *, DENY User:bob READ jobs *
            true  | true  | ALLOW User:ann READ dlq. *
            false | true  | ALLOW User:ann READ jobs *
            false | false | ALLOW User:ann READ jobs *, ALLOW User:bob READ dlq. *
            false | false | ALLOW User:ann READ jobs 10.0.0.1, ALLOW User:ann READ dlq. *
            false | false | ALLOW User:ann READ * *, DENY Group:ops READ jobs *
            """)
    void theReadersOfDeadLettersAreComparedWithThoseOfTheJobs(boolean isWithin, boolean isOpen, String acls) {
        assertEquals(isWithin, isWithin(rules(Stream.of(acls.split(", ")).toList(), isOpen)));
    }

    @Test
    void noClientIsOverlooked() {
        var random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            var acls = new ArrayList<String>();
            for (int left = random.nextInt(6); left > 0; left--) {
                acls.add(String.join(" ", pick(random, "ALLOW", "ALLOW", "DENY"),
                        pick(random, "User:ann", "User:bob", "User:*", "User:root", "Group:ops", "Group:*"),
                        pick(random, "READ", "ALL", "DESCRIBE"), pick(random, JOBS, "dlq.", "*"),
                        pick(random, "*", "*", "10.0.0.1", "10.0.0.0/8")));
            }
            Authorizer rules = rules(acls, random.nextBoolean());
            if (!isWithin(rules)) continue;
            for (AclSubject each : everybody()) {
                assertTrue(!reads(rules, each, LETTERS) || reads(rules, each, JOBS), () -> each + " under " + acls);
            }
        }
    }

    private static List<AclSubject> everybody() {
        var all = new ArrayList<AclSubject>();
        for (String user : List.of("User:ann", "User:bob", "User:eve", "User:root")) {
            for (String host : List.of("10.0.0.1", "10.0.0.2", "192.168.0.1")) {
                Stream.of(UserGroups.NONE, UserGroups.UNKNOWN, UserGroups.of(List.of("ops")),
                        UserGroups.of(List.of("dev"))).forEach(groups -> all.add(new AclSubject(user, host, groups)));
            }
        }
        return all;
    }

    private static boolean reads(Authorizer rules, AclSubject subject, String topic) {
        return rules.allows(subject, AclOperation.READ, ResourceType.TOPIC, topic);
    }

    private static boolean isWithin(Authorizer rules) {
        return Readership.of(rules, LETTERS).isWithin(Readership.of(rules, JOBS));
    }

    /// @param acls each as its permission, principal, operation, topic and host. A topic that ends in a dot is a prefix
    private static Authorizer rules(List<String> acls, boolean isOpen) {
        return new Authorizer(Acls.of(acls.stream().map(each -> each.split(" ")).map(it -> new Acl(
                ResourceType.TOPIC.code(), it[3],
                (it[3].endsWith(".") ? PatternType.PREFIXED : PatternType.LITERAL).code(), it[1], it[4],
                AclOperation.valueOf(it[2]).code(), AclPermission.valueOf(it[0]).code())).toList()),
                Set.of("User:root"), isOpen);
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
