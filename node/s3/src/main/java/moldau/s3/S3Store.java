package moldau.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/// An object store on an S3 bucket. Transient errors are retried, and any other becomes a [StoreFault].
final class S3Store implements ObjectStore {
    /// The HTTP statuses with which a store, or a proxy in front of it, says to try again later.
    private static final List<Integer> BUSY = List.of(429, 500, 502, 503, 504);
    private static final long FIRST_PAUSE_MS = 250;
    private static final long PAUSE_MS_MAX = 4_000;

    private final S3Client client;
    private final Bucket bucket;

    S3Store(S3Client client, Bucket bucket) {
        this.client = client;
        this.bucket = bucket;
    }

    /// The client gives up after three quick attempts, but a store may ask to slow down for many seconds. That is
    /// waited out for as long as a call may take.
    private <T> T call(String doing, String key, Supplier<T> call) {
        long startNs = System.nanoTime();
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
            try {
                return call.get();
            } catch (SdkException | UncheckedIOException | IllegalStateException e) {
                boolean isBusy = e instanceof S3Exception it && BUSY.contains(it.statusCode());
                long spentMs = (System.nanoTime() - startNs) / 1_000_000;
                if (isBusy && spentMs + pauseMs < bucket.callMs() && pause(pauseMs)) continue;
                throw new StoreFault("cannot " + doing + " " + key + ": " + e.getMessage(), e);
            }
        }
    }

    /// @return false if the thread is interrupted
    private static boolean pause(long ms) {
        try {
            Thread.sleep(ms);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public Upload upload(String key) {
        return new PartsUpload(key);
    }

    /// Holds one part at a time. An object that fits into one is sent by a single request.
    private final class PartsUpload implements Upload {
        private final String key;
        private final List<CompletedPart> parts = new ArrayList<>();
        private byte[] part = new byte[0];
        private int size;

        /// Null unless an upload in parts is open.
        private String uploadId;

        PartsUpload(String key) {
            this.key = key;
        }

        @Override
        public void write(ByteBuffer bytes) {
            while (bytes.hasRemaining()) {
                if (size == bucket.partBytes()) sendPart();
                int taken = Math.min(bytes.remaining(), bucket.partBytes() - size);
                if (size + taken > part.length) {
                    part = Arrays.copyOf(part, Math.clamp(2L * part.length, size + taken, bucket.partBytes()));
                }
                bytes.get(part, size, taken);
                size += taken;
            }
        }

        private void sendPart() {
            if (uploadId == null) {
                uploadId = call("begin", key, () -> client.createMultipartUpload(
                        it -> it.bucket(bucket.name()).key(key).storageClass(bucket.storageClass())).uploadId());
            }
            int number = parts.size() + 1;
            String tag = call("write", key, () -> client.uploadPart(it -> it.bucket(bucket.name()).key(key)
                    .uploadId(uploadId).partNumber(number).contentMD5(digest()), body()).eTag());
            parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            size = 0;
        }

        private RequestBody body() {
            return RequestBody.fromContentProvider(
                    () -> new ByteArrayInputStream(part, 0, size), size, "application/octet-stream");
        }

        /// Returns the `Content-MD5` of the part, by which the store rejects data that was corrupted in transit.
        private String digest() {
            try {
                MessageDigest md5 = MessageDigest.getInstance("MD5");
                md5.update(part, 0, size);
                return Base64.getEncoder().encodeToString(md5.digest());
            } catch (NoSuchAlgorithmException e) {
                throw new AssertionError("every JDK has MD5", e);
            }
        }

        @Override
        public void finish() {
            if (uploadId == null) {
                call("write", key, () -> client.putObject(it -> it.bucket(bucket.name()).key(key)
                        .storageClass(bucket.storageClass()).contentMD5(digest()), body()));
                return;
            }
            sendPart();
            call("finish", key, () -> client.completeMultipartUpload(it -> it.bucket(bucket.name()).key(key)
                    .uploadId(uploadId).multipartUpload(all -> all.parts(parts))));
            uploadId = null;
        }

        @Override
        public void close() {
            if (uploadId == null) return;
            try {
                call("give up", key,
                        () -> client.abortMultipartUpload(it -> it.bucket(bucket.name()).key(key).uploadId(uploadId)));
            } catch (StoreFault _) {
                // The uploaded parts stay invisible, and the bucket's lifecycle rule for incomplete uploads removes
                // them.
            }
            uploadId = null;
        }
    }

    @Override
    public ByteBuffer read(String key, long position, int bytes) {
        String range = "bytes=" + position + "-" + (position + bytes - 1);
        return ByteBuffer.wrap(call("read", key, () -> client.getObject(
                it -> it.bucket(bucket.name()).key(key).range(range),
                (response, body) -> {
                    checkStart(response.contentRange(), position);
                    return content(body, response.contentLength(), bytes);
                })));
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
                throw new IOException("its length is not the announced " + length + " bytes");
            }
            return content;
        } catch (IOException e) {
            throw RetryableException.create("the response was not received whole: " + e.getMessage(), e);
        }
    }

    @Override
    public void delete(String key) {
        call("delete", key, () -> {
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
        return call("list", folder, () -> client.listObjectsV2Paginator(
                it -> it.bucket(bucket.name()).prefix(folder).delimiter("/")).contents().stream().map(S3Object::key)
                .toList());
    }

    @Override
    public Map<String, Long> sizesBelow(String folder) {
        return call("list", folder, () -> client.listObjectsV2Paginator(it -> it.bucket(bucket.name()).prefix(folder))
                .contents().stream().collect(Collectors.toMap(S3Object::key, S3Object::size, (_, later) -> later)));
    }

    @Override
    public List<String> folders(String folder) {
        return call("list", folder, () -> client.listObjectsV2Paginator(
                it -> it.bucket(bucket.name()).prefix(folder).delimiter("/")).commonPrefixes().stream()
                .map(CommonPrefix::prefix).toList());
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return "bucket " + bucket.name();
    }
}
