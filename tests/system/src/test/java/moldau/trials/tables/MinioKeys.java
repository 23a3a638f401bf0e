package moldau.trials.tables;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.MinioServer;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/// A MinIO whose token service gives out keys for one folder each, as a catalog gets them from AWS.
///
/// No such key lasts less than 15 minutes. To end keys earlier, the user from whom they stem is removed.
final class MinioKeys implements AutoCloseable {
    static final String ALL_ACTIONS = "\"s3:*\"";
    private static final String USERS_SECRET = "secret-of-a-user";

    private final Path home;
    private final String address = "127.0.0.1:" + FreePort.next();
    private final Process server;
    private int generation;

    MinioKeys(Path home) throws IOException {
        this.home = Files.createDirectories(home);
        this.server = MinioServer.start(home, address);
    }

    /// Waits for the server.
    void createBuckets(String... names) {
        for (String each : names) {
            Await.until("MinIO's bucket", () -> mc("mb --ignore-existing store/" + each).exit() == 0);
        }
        addUser();
    }

    String endpoint() {
        return "http://" + address;
    }

    /// A key for the objects below a location, by Iceberg's names.
    ///
    /// @param actions as the elements of a policy's list
    synchronized Map<String, String> keyFor(String location, String actions) {
        String path = location.substring("s3://".length());
        String[] bucketAndFolder = path.split("/", 2);
        String listing = !actions.equals(ALL_ACTIONS) ? "" : """
                , {"Effect": "Allow", "Action": ["s3:ListBucket"], "Resource": ["arn:aws:s3:::%s"],
                   "Condition": {"StringLike": {"s3:prefix": ["%s/*"]}}}""".formatted((Object[]) bucketAndFolder);
        String policy = """
                {"Version": "2012-10-17", "Statement": [
                  {"Effect": "Allow", "Action": [%s], "Resource": ["arn:aws:s3:::%s/*"]}%s]}"""
                .formatted(actions, path, listing);
        try (StsClient tokens = StsClient.builder().endpointOverride(URI.create(endpoint())).region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(user(), USERS_SECRET)))
                .build()) {
            Credentials key = tokens.assumeRole(it -> it.roleArn("arn:minio:iam:::role/any").roleSessionName("test")
                    .policy(policy)).credentials();
            return new HashMap<>(Map.of("s3.access-key-id", key.accessKeyId(),
                    "s3.secret-access-key", key.secretAccessKey(), "s3.session-token", key.sessionToken()));
        }
    }

    /// Ends all keys that were given out so far.
    synchronized void expireKeys() {
        mc("admin user remove store " + user()).endsWith(0);
        addUser();
    }

    private synchronized void addUser() {
        generation++;
        mc("admin user add store " + user() + " " + USERS_SECRET).endsWith(0);
        mc("admin policy attach store readwrite --user " + user()).endsWith(0);
    }

    private String user() {
        return "user-" + generation;
    }

    private Program mc(String words) {
        var command = new ArrayList<>(List.of("env", "MC_CONFIG_DIR=" + home.resolve("mc"), "MC_HOST_store=http://"
                + MinioServer.ACCESS_KEY + ":" + MinioServer.SECRET_KEY + "@" + address,
                MinioServer.programs() + "/mc"));
        command.addAll(List.of(words.split(" ")));
        return new Program(home, command);
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
