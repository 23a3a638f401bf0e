package moldau.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import moldau.base.Printable;
import moldau.base.objectstore.ChunkSeal;
import moldau.base.objectstore.KeyRing;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// Encrypts and signs a [ManifestText], which makes it a file of format version 2.
///
/// ```text
///   {"format":"moldau-backup","version":2,"dataKey":"...","aad":"...","summary":"..."}
///   the signature of the file's key and that line, in hexadecimal
///   the text, encrypted
/// ```
///
/// The signature vouches for the data key, the data key for the text, and the text for the record files, whose keys and
/// checksums it has. So no byte of a backup can change unnoticed, and no manifest can stand in for another.
final class ManifestSeal {
    static final int VERSION = 2;

    private final KeyRing keys;
    private final String key;
    private final String file;

    /// @param keyPair null if the file is not encrypted
    record Opened(byte[] text, String keyPair) {}

    /// @param key of the manifest in its location
    /// @param file for messages
    ManifestSeal(KeyRing keys, String key, String file) {
        this.keys = keys;
        this.key = key;
        this.file = file;
    }

    byte[] seal(byte[] text) {
        try {
            ChunkSeal seal = ChunkSeal.fresh();
            ChunkSeal.Wrapped wrapped = keys.wrap(seal);
            // A listing reads only the beginning of each manifest, so the summary is there once more.
            byte[] summary = seal.seal(ByteBuffer.wrap(text, 0, lineEnd(text, 0))).array();
            byte[] header = PlainJson.write(PlainJson.object("format", ManifestText.FORMAT, "version", VERSION,
                    "dataKey", wrapped.dataKey(), "aad", wrapped.aad(),
                    "summary", Base64.getEncoder().encodeToString(summary))).getBytes(UTF_8);
            var out = new ByteArrayOutputStream(text.length + 2 * header.length);
            out.writeBytes(header);
            out.writeBytes(("\n" + HexFormat.of().formatHex(keys.sign(signed(header))) + "\n").getBytes(UTF_8));
            out.writeBytes(seal.seal(ByteBuffer.wrap(text)).array());
            return out.toByteArray();
        } catch (GeneralSecurityException e) {
            throw BackupFailure.refused("cannot encrypt " + file + ": " + e.getMessage());
        }
    }

    private byte[] signed(byte[] header) {
        byte[] name = (key + "\n").getBytes(UTF_8);
        return ByteBuffer.allocate(name.length + header.length).put(name).put(header).array();
    }

    /// Verifies and decrypts a manifest. An unencrypted file is returned unchanged.
    ///
    /// @param isWhole false if `stored` is only the beginning of the file. The text then has at least the summary.
    Opened open(byte[] stored, boolean isWhole) {
        byte[] header = Arrays.copyOf(stored, lineEnd(stored, 0));
        JsonFields fields = fieldsIfSealed(header);
        if (fields == null) return new Opened(stored, null);
        try {
            var wrapped = new ChunkSeal.Wrapped(fields.text("dataKey"), fields.text("aad"));
            int textStart = checkSignature(stored, header, wrapped.pairId());
            ByteBuffer sealed = isWhole ? ByteBuffer.wrap(stored).position(textStart)
                    : ByteBuffer.wrap(Base64.getDecoder().decode(fields.text("summary")));
            return new Opened(keys.unwrap(wrapped).open(sealed).array(), wrapped.pairId());
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw BackupFailure.damaged(file, "was changed or cut short: it cannot be decrypted");
        }
    }

    static boolean isSealed(byte[] beginning) {
        return fieldsIfSealed(Arrays.copyOf(beginning, lineEnd(beginning, 0))) != null;
    }

    private static JsonFields fieldsIfSealed(byte[] header) {
        try {
            JsonFields fields = JsonFields.read(new String(header, UTF_8));
            return fields.number("version") == VERSION ? fields : null;
        } catch (IllegalArgumentException | ArithmeticException _) {
            return null;
        }
    }

    /// @return where the line of the signature ends
    private int checkSignature(byte[] stored, byte[] header, String pairId) throws GeneralSecurityException {
        String pair = "key pair '" + Printable.escape(pairId) + "'";
        if (!keys.pairs().containsKey(pairId)) {
            throw BackupFailure.refused("the backup file " + file + " is encrypted with " + pair + ". List that pair"
                    + " in encryption.key.pairs, in the file of --store-config or moldau.backup.store.config");
        }
        int start = Math.min(header.length + 1, stored.length);
        int end = lineEnd(stored, start);
        String hex = new String(stored, start, end - start, UTF_8);
        if (hex.matches("[0-9a-f]+") && keys.hasSigned(pairId, signed(header), HexFormat.of().parseHex(hex))) {
            return end + 1;
        }
        throw BackupFailure.damaged(file, "is not signed by " + pair + ": it was changed or renamed, or another pair"
                + " of that name wrote it");
    }

    private static int lineEnd(byte[] bytes, int from) {
        int end = from;
        while (end < bytes.length && bytes[end] != '\n') end++;
        return end;
    }
}
