package moldau.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// An object store on an S3 bucket. Each of its requests follows the [CallPolicy].
final class S3Store implements ObjectStore {
    private static final int FORBIDDEN = 403;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    final S3Client client;
    final Bucket bucket;
    final CallPolicy policy;
    private final StoreConnections connections;

    /// @param sizes of the objects, by their keys
    private record Listing(Map<String, Long> sizes, List<String> folders) {}

    S3Store(S3Client client, StoreConnections connections, Bucket bucket, CallPolicy policy) {
        this.client = client;
        this.connections = connections;
        this.bucket = bucket;
        this.policy = policy;
    }

    @Override
    public Upload upload(String key) {
        return new PartsUpload(this, key);
    }

    @Override
    public boolean create(String key, String writer, ByteBuffer bytes) {
        return new PartsUpload(this, key).create(bytes);
    }

    @Override
    public ByteBuffer read(String key, long position, int bytes) {
        String range = "bytes=" + position + "-" + (position + bytes - 1);
        return ByteBuffer.wrap(policy.call(Operation.READ, key, _ -> {
            try {
                return client.getObject(it -> it.bucket(bucket.name()).key(key).range(range), (response, body) -> {
                    checkStart(response.contentRange(), position);
                    return content(body, response.contentLength(), bytes);
                });
            } catch (S3Exception e) {
                if (e.statusCode() == RANGE_NOT_SATISFIABLE) return new byte[0];
                throw e;
            }
        }));
    }

    /// A store or proxy that ignores `Range` sends the object from its start, and no `Content-Range`.
    private static void checkStart(String contentRange, long position) {
        if (contentRange == null ? position == 0 : startOf(contentRange).equals(Long.toString(position))) return;
        throw NonRetryableException.create("the response does not start at byte " + position
                + ": the object store, and any proxy in front of it, must support the Range header");
    }

    private static String startOf(String contentRange) {
        return contentRange.replaceFirst("^\\D*(\\d+)-.*", "$1");
    }

    /// Reads into an array of the right size. The client's own reader grows one, which takes three times the memory.
    /// What the store sends beyond `bytesMax` is not read.
    ///
    /// @param length as the response announces it, or null
    private static byte[] content(InputStream body, Long length, int bytesMax) {
        try {
            if (length == null || length > bytesMax) return body.readNBytes(bytesMax);
            byte[] content = new byte[length.intValue()];
            // Reading on to the end lets the connection be used again.
            if (body.readNBytes(content, 0, content.length) < content.length || body.read() >= 0) {
                throw new ExchangeFailure("the response does not have the announced " + length + " bytes", true, null);
            }
            return content;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void delete(String key) {
        policy.call(Operation.DELETE, key, _ -> {
            try {
                return client.deleteObject(it -> it.bucket(bucket.name()).key(key));
            } catch (NoSuchKeyException _) {
                // Deleting a missing key succeeds on Amazon S3, but other stores return an error.
                return null;
            }
        });
    }

    @Override
    public List<String> list(String folder) {
        return List.copyOf(find(folder, "/").sizes.keySet());
    }

    @Override
    public List<String> folders(String folder) {
        return find(folder, "/").folders;
    }

    @Override
    public Map<String, Long> sizesBelow(String folder) {
        return find(folder, null).sizes;
    }

    @Override
    public Map<String, Long> sizesAtOneGo(String prefix) {
        return find(prefix, null).sizes;
    }

    /// Lists the keys under the names by which they were written. Amazon S3 keeps the empty parts of a key such as
    /// `/a/b`. MinIO and others write and read it as `a/b`, and list it only under that name.
    ///
    /// @param delimiter null to list all folders below too
    private Listing find(String prefix, String delimiter) {
        Listing literal = listAs(prefix, prefix, delimiter);
        String shortened = prefix.replaceAll("(^|(?<=/))/+", "");
        if (shortened.equals(prefix) || !literal.sizes.isEmpty() || !literal.folders.isEmpty()) return literal;
        return isSameFolder(prefix, shortened) ? listAs(prefix, shortened, delimiter) : literal;
    }

    private boolean isSameFolder(String prefix, String shortened) {
        try {
            return policy.call(Operation.LIST, prefix, _ -> client.listObjectsV2(
                            it -> it.bucket(bucket.name()).prefix(shortened).maxKeys(1))).contents().stream()
                    .filter(first -> first.key().startsWith(shortened))
                    .anyMatch(first -> has(prefix + first.key().substring(shortened.length()), 0));
        } catch (StoreFault e) {
            // Credentials that may list only the prefix as it is written belong to a store that keeps it so.
            if (e.getCause() instanceof S3Exception refusal && refusal.statusCode() == FORBIDDEN) return false;
            throw e;
        }
    }

    /// Lists the keys that begin with `stored`, and returns them with `prefix` in its place.
    private Listing listAs(String prefix, String stored, String delimiter) {
        var request = ListObjectsV2Request.builder().bucket(bucket.name()).prefix(stored).delimiter(delimiter).build();
        return policy.call(Operation.LIST, prefix, _ -> {
            var all = new Listing(new LinkedHashMap<>(), new ArrayList<>());
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(request)) {
                page.contents().stream().filter(each -> each.key().startsWith(stored))
                        .forEach(each -> all.sizes.put(prefix + each.key().substring(stored.length()), each.size()));
                page.commonPrefixes().stream().filter(each -> each.prefix().startsWith(stored))
                        .forEach(each -> all.folders.add(prefix + each.prefix().substring(stored.length())));
            }
            return all;
        });
    }

    @Override
    public Map<Operation, String> retrying() {
        return policy.retrying();
    }

    @Override
    public void close() {
        policy.close();
        client.close();
        connections.close();
    }

    @Override
    public String toString() {
        return "bucket " + bucket.name();
    }
}
