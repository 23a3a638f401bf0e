package moldau.broker.connection;

import java.nio.ByteBuffer;
import moldau.base.fault.Malformed;
import moldau.state.access.UserGroups;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.DefaultPrincipalData;

/// Who asks: the name that a client has proved to have, or nobody in particular. Between nodes it goes
/// as Apache Kafka's default principals do (KIP-590):
///
/// ```text
///   int16 version, DefaultPrincipalData
/// ```
///
/// @param type `User`, unless a plug-in knows better
/// @param byToken known by a delegation token
/// @param made what a plug-in has made of it, which may know more than a name; null without one
/// @param claimed the groups in the bearer token that the client logged in with; null without such a token. Apache's
///     format has no place for them, so they travel beside it in the Envelope.
public record Principal(String type, String name, boolean byToken, Made made, UserGroups claimed) {
    /// Who has not said who it is.
    public static final Principal ANONYMOUS = new Principal("User", "ANONYMOUS", false);

    private static final int VERSION = 0;

    /// A principal as its plug-in has it.
    public interface Made {
        /// As it goes between nodes; empty if the plug-in fails, which no node takes for a principal.
        byte[] toBytes();
    }

    public Principal(String type, String name, boolean byToken) {
        this(type, name, byToken, null, null);
    }

    public Principal withClaimed(UserGroups groups) {
        return new Principal(type, name, byToken, made, groups);
    }

    /// The groups that ACLs are matched with. A delegation token does not record its owner's groups, and must not be a
    /// way around their deny ACLs.
    public UserGroups groups() {
        if (claimed != null) return claimed;
        return byToken ? UserGroups.UNKNOWN : UserGroups.NONE;
    }

    /// Whether it is the same user, known in the same way. Its groups may have changed.
    public boolean isSame(Principal other) {
        return type.equals(other.type) && name.equals(other.name) && byToken == other.byToken;
    }

    /// @param bytes null is nobody's name
    /// @throws Malformed if it is none
    public static Principal read(byte[] bytes) {
        if (bytes == null) throw new Malformed("no principal");
        var in = new WireReader(ByteBuffer.wrap(bytes));
        var data = DefaultPrincipalData.read(in, in.int16());
        return new Principal(data.type(), data.name(), data.tokenAuthenticated());
    }

    public byte[] toBytes() {
        if (made != null) return made.toBytes();
        var out = new WireWriter().begin();
        out.int16(VERSION);
        new DefaultPrincipalData(type, name, byToken).write(out, VERSION);
        return out.toBytes();
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
