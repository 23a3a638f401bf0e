package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.wire.Uuid;
import moldau.wire.acl.AclPermission;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveAccessControlEntryRecord;

/// The allow ACLs that a removed user has left. While there are any, no new SCRAM user gets the name. Somebody decides
/// about each by deleting it, or by creating it again.
///
/// They stay in force, because their principal may also log in by a certificate or a token. And where
/// `allow.everyone.if.no.acl.found` is set, deleting them could open a topic to everybody.
///
/// The mark is a part of an ACL's id, which no request shows, and which every release and Apache Kafka keep.
final class LeftAcls {
    /// A random id has the version 4. RFC 9562 leaves the version 8 to applications.
    private static final long VERSION = 0xF000L;
    private static final long LEFT = 0x8000L;

    private LeftAcls() {}

    /// Returns the ids of all such ACLs.
    static Map<Acl, Uuid> of(Acls acls) {
        var left = new HashMap<Acl, Uuid>();
        acls.each((id, acl) -> {
            if (isMarked(id)) left.put(acl, id);
        });
        return left;
    }

    /// Returns the records that mark the ACLs of these principals. They come in pairs that must not be parted.
    static List<MetadataRecord> mark(Acls acls, Set<String> principals) {
        var records = new ArrayList<MetadataRecord>();
        acls.each((id, acl) -> {
            boolean allows = acl.permissionType() == AclPermission.ALLOW.code();
            if (!allows || isMarked(id) || !principals.contains(acl.principal())) return;
            records.add(RemoveAccessControlEntryRecord.DEFAULT.withId(id));
            records.add(SecurityRecords.record(new Uuid(id.high() & ~VERSION | LEFT, id.low()), acl));
        });
        return records;
    }

    private static boolean isMarked(Uuid id) {
        return (id.high() & VERSION) == LEFT;
    }
}
