package moldau.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse.Resource;

/// Reads settings without blocking. It fails if they may not be read, because a plan without them would ignore pins and
/// guarantees.
///
/// @param ask sends a request to the broker whose answer counts
record SettingsSurvey(ClusterAdmin admin,
        Function<AdminRequest<List<Resource>>, CompletableFuture<List<Resource>>> ask) {
    /// Describing settings occupies a broker's event loop, so a request names only this many topics or groups.
    private static final int RESOURCES_PER_REQUEST = 200;

    /// Reads the defaults of all brokers.
    ///
    /// @param keys null for all settings
    CompletableFuture<List<Resource>> ofCluster(List<String> keys) {
        return of(AdminConfigs.BROKER, List.of(""), keys);
    }

    CompletableFuture<List<Resource>> of(byte type, List<String> names, List<String> keys) {
        var results = new ArrayList<Resource>();
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (int i = 0; i < names.size(); i += RESOURCES_PER_REQUEST) {
            List<String> some = names.subList(i, Math.min(names.size(), i + RESOURCES_PER_REQUEST));
            done = done.thenCompose(_ -> ask.apply(admin.configs().describeRequest(type, some, keys)))
                    .thenAccept(results::addAll);
        }
        return done.thenApply(_ -> {
            // A topic may have been deleted since it was listed.
            results.removeIf(each -> each.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION);
            for (Resource each : results) {
                String subject = type == AdminConfigs.BROKER ? "the brokers" : each.resourceName();
                Refused.check(each.errorCode(), "the settings of " + subject, each.errorMessage());
            }
            return results;
        });
    }
}
