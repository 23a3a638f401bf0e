package moldau.trials.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.record.MetadataRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Access rules made and taken away, good and bad: asked of our controller and of Apache Kafka's.
@Tag("long")
class AclsDifferentialTest {
    private static final int STEPS = 300;
    private static final List<String> NAMES = List.of("t", "te", "test", "*", "kafka-cluster");
    private static final List<String> PRINCIPALS = List.of("User:a", "User:b", "User:*", "nobody");
    private static final List<String> HOSTS =
            List.of("*", "*", "10.0.0.1", "10.0.0.0/8", "10.0.0.0/33", "::/0", "1.2.3/8", "x/", "host");

    private final Random random = new Random(5);

    private <T> T any(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private byte code(int from, int to) {
        return (byte) (from + random.nextInt(to - from + 1));
    }

    @Test
    void rulesComeAndGoAsInApacheKafka() {
        for (short version : new short[] {Features.METADATA_LATEST, Features.METADATA_4_3_IV0}) {
            try (var both = new TwoControllers(1, random, version)) {
                for (int i = 0; i < STEPS; i++) {
                    int from = both.apache.endOffset();
                    if (random.nextInt(5) == 0) delete(both);
                    else create(both);
                    both.what = "step " + i;
                    fold(both.apache.since(from));
                    assertEquals(texts(theirs.image()), texts(both.image()), both.what);
                }
            }
            theirs = new ClusterFold(ClusterImage.EMPTY);
        }
    }

    /// What Apache Kafka's log comes to; its ids are others.
    private ClusterFold theirs = new ClusterFold(ClusterImage.EMPTY);

    private void fold(List<MetadataRecord> records) {
        for (MetadataRecord each : records) theirs.apply(each);
    }

    private static List<String> texts(ClusterImage image) {
        var texts = new ArrayList<String>();
        image.acls().each((_, acl) -> texts.add(acl.toString()));
        texts.sort(null);
        return texts;
    }

    private void create(TwoControllers both) {
        var creations = new ArrayList<CreateAclsRequest.Creation>();
        for (int i = 0; i <= random.nextInt(4); i++) {
            creations.add(new CreateAclsRequest.Creation(code(2, 3), any(NAMES), code(3, 4), any(PRINCIPALS),
                    any(HOSTS), code(2, AclOperation.values().length - 1), code(2, 3)));
        }
        var request = CreateAclsRequest.DEFAULT.withCreations(creations);
        var bindings = ApacheController.theirs(request, 3, CreateAclsRequestData::new).creations().stream()
                .map(org.apache.kafka.common.requests.CreateAclsRequest::aclBinding).toList();
        var told = both.apache.ask(it -> it.createAcls(ApacheController.context(), bindings)).answer();
        CreateAclsResponse ours = both.ours(it -> it.createAcls(request));
        assertEquals(told.stream().map(each -> each.exception().map(Errors::forException)
                        .orElse(Errors.NONE).code()).toList(),
                ours.results().stream().map(CreateAclsResponse.Creation::errorCode).toList(), request::toString);
    }

    private void delete(TwoControllers both) {
        var filters = new ArrayList<DeleteAclsRequest.Filter>();
        for (int i = 0; i <= random.nextInt(3); i++) {
            filters.add(new DeleteAclsRequest.Filter(code(1, 3), random.nextBoolean() ? null : any(NAMES), code(1, 4),
                    random.nextBoolean() ? null : any(PRINCIPALS), random.nextBoolean() ? null : any(HOSTS),
                    random.nextBoolean() ? 1 : code(1, 12), code(1, 3)));
        }
        var request = DeleteAclsRequest.DEFAULT.withFilters(filters);
        List<AclBindingFilter> theirs = new org.apache.kafka.common.requests.DeleteAclsRequest.Builder(
                ApacheController.theirs(request, 3, DeleteAclsRequestData::new)).build((short) 3).filters();
        var told = both.apache.ask(it -> it.deleteAcls(ApacheController.context(), theirs)).answer();
        DeleteAclsResponse ours = both.ours(it -> it.deleteAcls(request));
        for (int i = 0; i < filters.size(); i++) {
            var expected = new TreeSet<String>();
            for (var each : told.get(i).aclBindingDeleteResults()) expected.add(each.aclBinding().toString());
            var found = new TreeSet<String>();
            for (var each : ours.filterResults().get(i).matchingAcls()) {
                found.add(org.apache.kafka.common.requests.DeleteAclsResponse.aclBinding(theirs(each)).toString());
            }
            assertEquals(expected, found, filters.get(i)::toString);
        }
    }

    private static org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl theirs(
            DeleteAclsResponse.Acl acl) {
        return new org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl()
                .setResourceType(acl.resourceType()).setResourceName(acl.resourceName())
                .setPatternType(acl.patternType()).setPrincipal(acl.principal()).setHost(acl.host())
                .setOperation(acl.operation()).setPermissionType(acl.permissionType());
    }
}
