# Everything that Moldau adds to Apache Kafka's formats. .ci/write-docs makes docs/reference/extensions.md of it, and
# DeclaredExtensionsTest fails if the code has more or less than this. An entry has these fields:
#
#   names       as the page shows them, with <placeholders>
#   code        what the test finds in the code, only where that differs from the names
#   since       the first release that has it
#   purpose     what it means
#   apache      what Apache Kafka does with it
#   mark        its name in EssentialMarks, only where the previous release would do harm by ignoring the extension
#
# No test can find the extensions of a section with `scanned: false`, so take care to add them.

introduction: |
  # Extensions of Kafka's formats

  Moldau can share a cluster and a data directory with Apache Kafka, so it adds no API and no type of metadata record. This page
  lists what it does add, since which release, and what Apache Kafka does with it. To see what your own cluster
  would lose, run [`moldau cluster extensions`](../get-started/roll-back-to-kafka.md).

  A released name or number keeps its meaning. A stored text of several fields can get more fields at its end, and any other change
  takes a new name.

  ## Essential state

  State is essential if a node that ignored it could lose records, or serve wrong ones. A release that adds such state also stores a
  mark while the feature is in use. A node that finds a mark which it does not know
  [stops and prints the remedy](../operate/upgrade.md#downgrade). Apache Kafka keeps marks and ignores them.

  A mark has the form `<name>=<release> <remedy>`, where the remedy is one line of at most 256 characters. It is stored before the
  state that it protects, and removed after it. There are two places:

  | place | when a node checks it |
  |---|---|
  | A line of the file `moldau-essential` in a log directory | At its start, before it opens any log. |
  | A setting of broker -8, written outside metadata transactions | When it has caught up with the metadata, before it opens a partition, and after every later change. |

  A controller sets a mark only while no registered node of Moldau is too old for it, because that node would stop.

sections:
  - title: Features
    text: |
      A node lists these features in its registration, each with its highest level, to tell the others what it can do. They are never
      finalized, because Apache Kafka's nodes could not join then. An Apache Kafka controller stores them, and logs a harmless warning.
    entries:
      - names: [moldau.version 1]
        code: [moldau.version]
        since: 0.4.0
        purpose: The node runs Moldau.
        apache: Its brokers lack it, so they cannot join during mirroring, and no deleted topic is kept beside them.
      - names: [moldau.version 2]
        since: 0.5.0
        purpose: The node enforces ACLs for groups, which have principals of the form `Group:<name>`.
        apache: It matches these ACLs with nobody. Its brokers cannot join while one of them denies.
      - names: [moldau.leader.pins 1]
        code: [moldau.leader.pins, moldau.leader.pins 1]
        since: 0.6.0
        purpose: The broker takes part in fast failover with pins. It is not listed while fast failover is off.
        apache: It keeps Kafka's timeouts.
      - names: [moldau.log.comparison 1]
        code: [moldau.log.comparison, moldau.log.comparison 1]
        since: 0.6.0
        purpose: >-
          The broker reports its logs: their ends to the controller for an election, and their removed tombstones to
          followers.
        apache: Logs are not compared if it has a replica. Its followers take missing offsets for removed tombstones.
      - names: [moldau.handover 1]
        code: [moldau.handover, moldau.handover 1]
        since: 0.7.0
        purpose: The broker lets its followers catch up before a planned change of leader.
        apache: Its leaders are replaced at once.
      - names: [moldau.internal.flush 1]
        code: [moldau.internal.flush 1]
        since: 2.0.0
        purpose: >-
          The broker always flushes the internal topics. Beside a Moldau broker that lacks this feature, they get the
          setting `moldau.durability=fsync`.
        apache: It flushes them only as its own settings ask.
      - names: [moldau.default.flush 1]
        code: [moldau.default.flush, moldau.default.flush 1]
        since: 2.0.0
        purpose: >-
          The broker's file leaves `moldau.durability` at `fsync`, so its replicas can [end the wait of an
          election](controllers.md#elections-without-a-complete-replica) after a crash.
        apache: Its replicas never do.

  - title: Reserved broker ids
    text: |
      The metadata log holds this state as the settings of brokers that cannot exist. No request to Moldau can read or change them.
    entries:
      - names: ['-2']
        since: 0.4.0
        purpose: >-
          Copies of the `moldau.*` settings of topics and groups, under `topic/<topic id>/<key>` and `group/<group
          id>/<key>`.
        apache: It keeps the copies, while it leaves the originals out of its snapshots.
      - names: ['-5']
        since: 0.4.0
        purpose: Deleted topics that can be undeleted, under `topic/<id>`, `part/<id>/…` and `outcome/<id>/…`.
        apache: It keeps the entries, but deletes the topics' files.
      - names: ['-7']
        since: 0.6.0
        purpose: >-
          [Pins](controllers.md#pinned-leaders), as `pins/<broker id>=<broker epoch> <version> <topic ids>`. Commas
          separate the ids, and `*` means all. An unreadable value pins all topics until the broker's next heartbeat.
        apache: It keeps and ignores them.
      - names: ['-8']
        since: 0.7.0
        purpose: Marks of [essential state](#essential-state).
        apache: It keeps and ignores them.
      - names: ['-9']
        since: 2.0.0
        purpose: >-
          Notes of the controller. `topic/<topic id>/fitted` marks a topic that [gains replicas or a
          minimum](configuration.md#replicas-and-their-minimum), `…/writers` says whether it is
          [pinned](controllers.md#pinned-leaders), and `…/start/<partition>` has the offset and the leader epoch of a
          deletion that a replica has missed. `node/<id>/replicas`, `node/<id>/minimum` and `minimum` say who has set
          those defaults, `durability` and `topic/<topic id>/durability` have the highest broker epoch at the last change
          of `moldau.durability`, and `adopted` says that the topics of 1.0.0 are marked. `topic/<topic id>/first-epoch`
          has the leader epoch in which a [recreated topic](retention.md#recreated-topics) has begun.
        apache: It keeps and ignores them.

  - title: Stored settings
    text: |
      These settings of [topics](settings/topic.md), [groups](settings/group.md) and [all brokers](settings/node.md) are in the metadata log.
      Some of them hold state that Moldau writes by itself.
    entries:
      - names: [moldau.durability]
        since: 0.1.0
        purpose: Records are flushed before they are acknowledged.
        apache: It acknowledges without a flush.
      - names: [moldau.schema.required]
        since: 0.3.0
        purpose: Records need a registered schema.
        apache: It accepts any record.
      - names: [moldau.remote.compact]
        since: 0.3.0
        purpose: A tiered topic may be compacted.
        apache: It cannot read the remote records.
      - names:
          - moldau.share.not.before.header
          - moldau.share.order.by.key
          - moldau.share.retry.backoff.ms
          - moldau.share.retry.backoff.max.ms
          - moldau.share.ttl.ms
        since: 0.3.0
        purpose: A queue delays, orders and expires its jobs.
        apache: It delivers at once, in any order and at any age.
      - names:
          - moldau.mirror.<name>.<field>
          - moldau.mirror
          - moldau.mirror.accepted
          - moldau.mirror.closing
          - moldau.mirror.promoted.at
          - moldau.mirror.since.ms
          - moldau.mirror.source.id
          - moldau.mirror.starts
          - moldau.leader.epoch.min
        code: [moldau.mirror]
        since: 0.4.0
        purpose: The definition of a mirror, and the state of its topics.
        apache: It would accept writes, so its brokers cannot join until the mirror is promoted or deleted.
      - names: [moldau.mirror.cluster-id-of-<name>]
        code: [moldau.mirror.cluster-id-of-]
        since: 0.8.0
        purpose: The only cluster that a mirror copies from.
        apache: It ignores the setting.
      - names: [moldau.restore.from]
        since: 0.4.0
        purpose: A restore is filling the topic.
        apache: It accepts writes to the topic.
      - names: [moldau.retention.from.ms]
        since: 2.0.0
        purpose: A restore has brought old records, and retention counts from this time.
        apache: It deletes the records by their timestamps.
      - names: [moldau.dead.letter.sources]
        since: 2.0.0
        purpose: The readers of a dead-letter topic also need `Read` on the topics whose jobs it has copies of.
        apache: It asks only for `Read` on the dead-letter topic.
      - names:
          - moldau.balance.pinned
          - moldau.balance.throttle
          - moldau.balance.drained.brokers
          - moldau.balance.removed.brokers
        code: [moldau.balance.pinned]
        since: 0.4.0
        purpose: What the balancer must not move, which throttle is its own, and which brokers it empties.
        apache: It ignores them.
      - names: [moldau.mirror.moved.to]
        since: 0.6.0
        purpose: The topic has moved to another cluster, and refuses producers.
        apache: It accepts writes, which never reach the other cluster.
      - names: [moldau.remove.disconnected.members]
        since: 0.6.0
        purpose: Which members of a group are removed when their connection closes.
        apache: It waits for the session timeout.

  - title: Files of a node
    text: |
      `<partition>` is a partition's directory, and the other files lie directly in a log directory. A file with an offset in its name is
      empty, unless it holds removed bytes. Leave the files that end in `.deleted` in place. That suffix makes Apache Kafka
      delete them, because it would not keep them up to date.
    entries:
      - names: [moldau.node]
        since: 0.1.0
        purpose: >-
          The process id and listeners of the running node, for `moldau server status` and `moldau server stop`.
        apache: It ignores it.
      - names: [metrics.token]
        since: 2.0.0
        purpose: The bearer token for the metrics of a node with logins or ACLs.
        apache: It ignores it.
      - names: [jmx.password, jmx.users, jmx.access]
        code: [moldau.jmx.port]
        since: 2.0.0
        purpose: The password for `JMX_PORT` on a node with logins or ACLs, and the JDK's files that are made of it.
        apache: It ignores them.
      - names: [<partition>/<offset>.log.cut]
        since: 0.1.0
        purpose: Bytes that recovery removed from the end of a log.
        apache: It ignores it.
      - names: [moldau.history]
        since: 0.3.0
        purpose: The web console's [history](console.md#history).
        apache: It ignores it.
      - names: [moldau.warnings]
        since: 0.3.0
        purpose: >-
          The active [warnings](console.md#warnings). Releases add names, and a node skips those that it does not know.
        apache: It ignores it.
      - names: [<partition>/moldau-tier-start, <partition>/moldau-tier-start-<offset>]
        code: [moldau-tier-start]
        since: 0.4.0
        purpose: The start offset of a tiered or undeleted partition. The second form is for a full disk.
        apache: It ignores them.
      - names: [<partition>/moldau-ignored-start-<offset>]
        since: 0.4.0
        purpose: Apache Kafka took this offset for the start, although no records were deleted.
        apache: It ignores it.
      - names:
          - <partition>/moldau-deleted
          - <partition>/moldau-deleted-start-offset-<offset>
          - <partition>/moldau-deleted-clean-end-<offset>
        code: [moldau-deleted, '-start-offset-', '-clean-end-']
        since: 0.4.0
        purpose: >-
          The replica is kept for an [undelete](backup.md#undelete), in a directory whose name ends in `-delete`. The
          last two forms are for a full disk.
        apache: It deletes the whole directory.
      - names: [moldau-new]
        since: 2.0.0
        purpose: An empty file by which the Debian package lets the first start format the directory. That start deletes it.
        apache: It ignores it.
      - names: [<partition>/<offset>.rolled]
        since: 0.4.0
        purpose: >-
          The segment before this offset is not flushed yet. Recovery then takes a gap before the offset for lost
          records, not for compaction.
        apache: It ignores it.
      - names: [moldau.reserve]
        since: 0.5.0
        purpose: The space of `moldau.metadata.reserve.bytes`.
        apache: It ignores it.
      - names: [moldau-probe]
        since: 2.0.0
        purpose: The block with which [`moldau doctor`](diagnosis.md#moldau-doctor) measures a flush. It exists only meanwhile.
        apache: It ignores it.
      - names: [moldau-last-use]
        since: 2.0.0
        purpose: >-
          The offset of the metadata up to which a broker has used the directory. If it is missing or old after a crash,
          no log of the directory [ends the wait of an election](controllers.md#elections-without-a-complete-replica).
        apache: It ignores it.
      - names: [moldau-log-dirs]
        since: 0.5.0
        purpose: The node's other log directories. If one comes back empty, the node does not start.
        apache: It ignores it.
      - names: [moldau-address]
        since: 1.0.0
        purpose: >-
          The address at which the node is at home, and whether the disk is [a copy](controllers.md#copies-of-a-disk).
        apache: It ignores it, and starts a copy.
      - names: [moldau-restored]
        since: 1.0.0
        purpose: >-
          The name of the last [restore from snapshots](../operate/snapshots.md), and the addresses of the original
          cluster's voters.
        apache: It ignores it, and finds the voters once the restored cluster has stored their addresses.
      - names: [moldau.failovers]
        since: 0.5.0
        purpose: The latest 200 [failovers](controllers.md#failover).
        apache: It ignores it.
      - names: [<partition>/moldau-seal-<fields>.deleted]
        since: 0.6.0
        purpose: >-
          A segment's offsets and size, the checksum of its transaction index, and its largest timestamp. They reveal
          lost and changed files.
        apache: It deletes the file at its start.
      - names:
          - <partition>/moldau-resume-point.deleted
          - <partition>/moldau-resume-point-next.deleted
          - <partition>/moldau-resume-point-revoked.deleted
        since: 0.8.0
        purpose: >-
          The place inside a segment at which a recovery begins, with the lengths of the indexes and the producers' state.
          The second file is about to replace the first, and the third is one that a truncation has outdated.
        apache: It deletes the files at its start, and recovers whole segments.
      - names: [<partition>/moldau-spare-<number>.deleted]
        since: 1.0.0
        purpose: Up to five empty files, which the next roll renames so that it need not create any.
        apache: It deletes the files at its start.
      - names: [moldau-journal-<number>]
        since: 2.0.0
        purpose: >-
          The [journal](storage.md#the-journal) of a log directory, with acknowledged bytes that their segments may lack after a power
          failure. A clean stop deletes it.
        apache: It ignores the files. After a power failure, start and stop Moldau once first.
      - names: [<partition>/moldau-key-<offset>-<id>.deleted]
        since: 2.0.0
        purpose: An empty file that ties entries of the journal to the segment at that offset. Without it they are not replayed.
        apache: It deletes the file at its start.
      - names: [<partition>/moldau-lost-<offset>-<end>.deleted]
        since: 0.8.0
        purpose: The replica has given up the records of these offsets, so a retry of them is no duplicate.
        apache: It deletes the file at its start.
      - names: [<partition>/moldau-purged-<offset>.deleted]
        since: 0.6.0
        purpose: Compaction has removed tombstones or transaction markers below this offset.
        apache: It deletes the file at its start.
      - names: [<partition>/moldau-agreed-epoch-<epoch>]
        since: 0.8.0
        purpose: >-
          The leader of this epoch had all of the log. [Elections](controllers.md#elections-without-a-complete-replica) compare logs by it.
        apache: It ignores the file, which does no harm after a return to Moldau.
      - names: [moldau-committed, moldau-committed-before-loss]
        code: [moldau-committed, '-before-loss']
        since: 0.6.0
        purpose: >-
          The end of the last change in the metadata log that is committed and flushed. The second file has that of a
          lost log, until the node has fetched it again and restarted.
        apache: It ignores them.
      - names: [<partition>/moldau-compacting-<done>-<end>.deleted]
        since: 0.7.0
        purpose: How far an unfinished compaction has come.
        apache: It deletes the file at its start.
      - names: [<partition>/<offset>.log.corrupt]
        since: 0.7.0
        purpose: Corrupt bytes that recovery removed from the middle of a log without other replicas.
        apache: It ignores it.
      - names: [moldau-essential]
        since: 0.7.0
        purpose: Marks of [essential state](#essential-state).
        apache: It ignores it.

  - title: Internal topics and record headers
    text: |
      These are ordinary topics and headers, which every broker stores and serves.
    entries:
      - names: [_schemas]
        since: 0.3.0
        purpose: The topic of the [schema registry](schema-registry.md), in the format of Confluent's.
        apache: It has no registry, and keeps the topic.
      - names: [_replays]
        since: 0.6.0
        purpose: The topic in which [`moldau replay`](../develop/replay.md) notes what it has replayed.
        apache: It keeps the topic.
      - names: [__replay.source]
        since: 0.6.0
        purpose: The header that names the origin of a replayed record, as `<topic>/<partition>/<offset>`.
        apache: It keeps the header.

  - title: Tagged fields in stored records
    text: |
      Each name ends with its tag. A reader skips the tags that it does not know, and leaves them out when it writes the state again.
    entries:
      - names: [SegmentNotes 100, SegmentNotes 101, SegmentNotes 102]
        since: 0.3.0
        purpose: >-
          In a remote segment's custom metadata: the segment is compacted, it was restored from another topic, or its
          upload was given up.
        apache: Aiven's plug-in ignores them.
      - names: [ShareSnapshot value finishedBitmap 10000]
        since: 0.4.0
        purpose: The finished records of a queue beyond 20,000 separate ranges.
        apache: It delivers those records again.
      - names:
          - ShareSnapshot value stateBatches.releasedAtMs 10000
          - ShareUpdate value stateBatches.releasedAtMs 10000
        since: 0.6.0
        purpose: When a job's backoff began.
        apache: It has no backoff.
      - names: [ShareSnapshot value progressEpoch 10001]
        since: 1.0.0
        purpose: The leader epoch of the records that a queue's state speaks of, which shows whether they were lost.
        apache: It takes records that get the offsets of lost ones for finished.
      - names: [PartitionRecord cleanSinceEpoch 10000]
        since: 0.8.0
        purpose: >-
          In a snapshot of the metadata, and in a record that raises a leader epoch, the epoch after which all elections
          were clean. Followers
          [keep the committed records](storage.md#when-a-leader-lacks-committed-records) that a later leader lacks.
        apache: Its followers truncate them.
      - names: [OffsetCommit value isMirrored 10000]
        since: 0.6.0
        purpose: A mirror has committed this offset.
        apache: It takes the offset for an ordinary one.
      - names: [OffsetCommit value partitionsKnown 10001]
        since: 2.0.0
        purpose: How many partitions of the topic the group has taken into account. It reads any later one from its start.
        apache: It ignores the field, and gives the group no offset in a new partition.
      - names: [TransactionLog value lastProducerEpoch 10000]
        since: 0.8.0
        purpose: The epoch of a producer that may have missed its new one, and may ask for it again.
        apache: If it has just become the coordinator, it fences that producer.

  - title: Tagged fields in requests and responses
    text: |
      Each name ends with its tag. Moldau's tags begin at 10000, far from Kafka's, and a receiver skips those that it does not know. The files in
      `core/wire/src/main/schema` give their types. Some fields borrow a request for another purpose, and the sender sees from a missing
      field in the response that it was not understood.
    entries:
      - names: [ApiVersions header 0x4d4f]
        code: [NodePassTag 0x4d4f]
        since: 0.4.0
        purpose: The pass by which a node's own services act for their callers.
        apache: It ignores it.
      - names: [ApiVersions header 0x4d50]
        code: [NodePassTag 0x4d50]
        since: 0.6.0
        purpose: The second line of that pass.
        apache: It ignores it.
      - names: [ApiVersions request reconnectsAtOnce 10000]
        since: 0.6.0
        purpose: The client reconnects even while it is busy, so a closed connection means that it is gone.
        apache: It ignores it.
      - names: [ApiVersions request asksForProcess 10001, ApiVersions response processId 10000]
        since: 1.0.0
        purpose: A node that [may be a copy](controllers.md#copies-of-a-disk) tells its own listener from its original's.
        apache: It ignores it. A controller is then asked for a pre-vote that it cannot grant.
      - names: [AddPartitionsToTxn Topic.topicId 10000, AddPartitionsToTxn Topic.leaderEpoch 10001]
        since: 0.5.0
        purpose: A leader tells the transaction coordinator which topic and epoch it means.
        apache: It goes by the topic's name.
      - names:
          - AlterShareGroupOffsets request partitions.state 10000
          - AlterShareGroupOffsets request partitions.stateEnd 10001
          - InitializeShareGroupState request partitions.state 10000
        since: 0.6.0
        purpose: A restore or a mirror sets the state of single jobs.
        apache: It sets only the start offset.
      - names:
          - AlterUserScramCredentials request upsertions.storedKey 10000
          - AlterUserScramCredentials request upsertions.serverKey 10001
        since: 0.4.0
        purpose: A restore sets a user's keys, in place of a salted password.
        apache: It does not store these keys.
      - names: [AssignReplicasToDirs request keptReports 10000, AssignReplicasToDirs response knowsKeptTopics 10000]
        since: 0.4.0
        purpose: A broker borrows the request to report the replicas of deleted topics.
        apache: It changes nothing.
      - names: [AssignReplicasToDirs request logReports 10001, AssignReplicasToDirs response comparesLogs 10001]
        since: 0.6.0
        purpose: A broker borrows the request to report its logs for an election.
        apache: It elects without comparing logs.
      - names: [AssignReplicasToDirs request logReports.agreedEpoch 10000]
        since: 0.8.0
        purpose: The latest epoch whose leader had all of a reported log.
        apache: It elects without comparing logs.
      - names: [AssignReplicasToDirs request keptReports.isDoubtful 10000]
        since: 1.0.0
        purpose: >-
          A replica of a deleted topic may lack records. The controller stores that as `DOUBTFUL`, among the entries of
          the deleted topics.
        apache: It changes nothing.
      - names: [AssignReplicasToDirs request epochReports 10002, AssignReplicasToDirs response raisesEpochs 10002]
        since: 1.0.0
        purpose: A broker borrows the request to report logs whose leader epochs are ahead of the metadata.
        apache: It raises no epoch, so those replicas stay offline.
      - names: [AssignReplicasToDirs request logReports.isWhole 10001]
        since: 2.0.0
        purpose: The log has flushed all that it has confirmed, and has lost nothing since.
        apache: It elects without comparing logs.
      - names: [AssignReplicasToDirs request startReports 10003]
        since: 2.0.0
        purpose: A leader borrows the request to have a deletion kept that a replica has missed.
        apache: It keeps nothing.
      - names:
          - BrokerRegistration request minInSync 10000
          - BrokerRegistration request defaultReplicas 10001
          - ControllerRegistration request minInSync 10000
        since: 2.0.0
        purpose: What the node's file says for `min.insync.replicas` and `default.replication.factor`.
        apache: It ignores them.
      - names: [BrokerHeartbeat request idempotentTopics 10007]
        since: 2.0.0
        purpose: These topics have taken an idempotent write.
        apache: It ignores them.
      - names: [CreateTopics request topics.isFitted 10001]
        since: 2.0.0
        purpose: Nobody has chosen the replication factor, so it follows the number of brokers.
        apache: It takes the number as it stands.
      - names: [AlterPartition request isRepeat 10000]
        since: 0.8.0
        purpose: The request may have been sent before, so the controller raises the partition epoch instead of refusing a replica.
        apache: It refuses the replica, and may accept the earlier copy afterwards.
      - names:
          - BrokerHeartbeat request nextWithinMs 10000
          - BrokerHeartbeat request observations 10001
          - BrokerHeartbeat request newestFailoverMs 10002
          - BrokerHeartbeat response wantsConfirmation 10000
          - BrokerHeartbeat response failovers 10001
        since: 0.5.0
        purpose: Brokers report failed peers, and learn of failovers.
        apache: It waits for the session timeout.
      - names:
          - BrokerHeartbeat request pinsVersion 10003
          - BrokerHeartbeat request pinnedTopics 10004
          - BrokerHeartbeat request released 10005
          - BrokerHeartbeat response leaseMs 10002
          - BrokerHeartbeat response leaseMetadataEnd 10003
          - BrokerHeartbeat response handOver 10004
        since: 0.6.0
        purpose: Leaders pin topics, get leases, and release pinned partitions.
        apache: It waits for the session timeout.
      - names: [BrokerHeartbeat request drained 10006, BrokerHeartbeat response planned 10005]
        since: 0.7.0
        purpose: The controller announces a change of leader, and the leader says when it is ready.
        apache: It changes the leader at once.
      - names: [CreatePartitions request isMirror 10000]
        since: 0.5.0
        purpose: A mirror adds the partitions that its source has got.
        apache: It adds them as for anybody.
      - names: [CreateTopics request topics.undeleteId 10000]
        since: 0.4.0
        purpose: The request undeletes this topic.
        apache: It refuses the request, which asks for no partitions.
      - names: [DeleteTopics request purge 10000]
        since: 0.4.0
        purpose: The topic is deleted for good.
        apache: It always deletes for good.
      - names: [DescribeCluster request includeDeletedTopics 10000, DescribeCluster response deletedTopics 10000]
        since: 0.4.0
        purpose: The topics that can be undeleted.
        apache: It reports none.
      - names: [ListOffsets request topicIds 10000]
        since: 2.0.0
        purpose: A coordinator asks about these topics, and about no earlier ones of their names. It needs only `ClusterAction`.
        apache: It goes by the names, and requires `Describe` on the topics.
      - names: [DescribeCluster request unreadOfTopics 10006, DescribeCluster response unread 10007]
        since: 2.0.0
        purpose: A leader asks the coordinators which expired records a running group or a queue has not read.
        apache: Retention does not wait for the groups that it coordinates.
      - names:
          - DescribeCluster request clientQuery 10001
          - DescribeCluster request activityOfGroup 10002
          - DescribeCluster request lagsAfterGroup 10003
          - DescribeCluster response clientPage 10001
          - DescribeCluster response groupActivity 10002
          - DescribeCluster response lagPage 10003
        since: 0.7.0
        purpose: A broker's clients, the events of a group, and the lag of groups.
        apache: It reports none.
      - names: [DescribeCluster request includeOwnAccess 10004, DescribeCluster response ownAccess 10004]
        since: 0.7.0
        purpose: How a broker logs in to other nodes, and its super users, so that `moldau apply` notices a lockout.
        apache: It reports none.
      - names:
          - DescribeCluster request brokersToReach 10005
          - DescribeCluster response unreachedBrokers 10005
          - DescribeCluster response movedBrokers 10006
        since: 0.8.0
        purpose: Which other brokers a broker cannot reach, and which have a new address, so that a rolling restart waits for them.
        apache: It reports none.
      - names:
          - DescribeLogDirs response partitions.remoteBytes 10000
          - DescribeLogDirs response results.keptBytes 10000
        since: 0.4.0
        purpose: The sizes of remote segments and of deleted topics.
        apache: It reports none.
      - names: [DescribeLogDirs response results.strayLogs 10001, DescribeLogDirs response results.strayBytes 10002]
        since: 0.5.0
        purpose: The number and size of stray logs.
        apache: It reports none.
      - names: [DescribeLogDirs request includeFileSystems 10000, DescribeLogDirs response results.fileSystem 10003]
        since: 0.6.0
        purpose: Which log directories share a file system.
        apache: It reports none.
      - names: [DescribeLogDirs request includeDamage 10001, DescribeLogDirs response damagedLogs 10000]
        since: 0.7.0
        purpose: The damaged logs of a broker.
        apache: It reports none.
      - names:
          - DescribeLogDirs request includeFlushTimes 10002
          - DescribeLogDirs response results.flushMedianNanos 10004
          - DescribeLogDirs response results.flushP99Nanos 10005
        since: 2.0.0
        purpose: How long the flushes took that writes have waited for within the last minute.
        apache: It reports none.
      - names:
          - DescribeLogDirs request probeDisks 10003
          - DescribeLogDirs response results.probeNanos 10006
          - DescribeLogDirs response results.probeFailure 10007
        since: 2.0.0
        purpose: The broker measures a flush in each log directory, for `moldau doctor`.
        apache: It measures nothing.
      - names:
          - DescribeShareGroupOffsets response partitions.redeliveries 10000
          - ReadShareGroupStateSummary response partitions.redeliveries 10000
        since: 0.4.0
        purpose: The number of jobs that were delivered and not finished.
        apache: It reports none.
      - names:
          - DescribeShareGroupOffsets request groups.includeState 10000
          - DescribeShareGroupOffsets response partitions.state 10001
          - ReadShareGroupStateSummary request includeState 10000
          - ReadShareGroupStateSummary response partitions.state 10001
        since: 0.6.0
        purpose: A backup or a mirror reads the state of single jobs.
        apache: It reports only the start offset, so the copy delivers finished jobs again.
      - names:
          - DescribeShareGroupOffsets request groups.countDue 10001
          - DescribeShareGroupOffsets response partitions.dueJobs 10002
          - DescribeShareGroupOffsets response partitions.waitingJobs 10003
          - DescribeShareGroupOffsets response partitions.oldestDueMs 10004
        since: 0.6.0
        purpose: A partition's leader counts the due and the delayed jobs.
        apache: It reports none.
      - names:
          - DescribeUserScramCredentials request includeKeys 10000
          - DescribeUserScramCredentials response credentialInfos.salt 10000
          - DescribeUserScramCredentials response credentialInfos.storedKey 10001
          - DescribeUserScramCredentials response credentialInfos.serverKey 10002
        since: 0.4.0
        purpose: A backup reads users' keys.
        apache: It reveals no keys.
      - names: [DescribeUserScramCredentials request backup 10001]
        since: 0.5.0
        purpose: A backup borrows the request to tell the audit log that it has ended.
        apache: It has no such log.
      - names: [Envelope request groups 10000, Envelope request groupsUnknown 10001]
        since: 0.5.0
        purpose: A broker forwards the groups in a client's token.
        apache: It authorizes the user alone.
      - names: [Fetch request wantsLogState 10000, Fetch response partitions.logState 10000]
        code: [FetchAnswers 10000, Fetch request wantsLogState 10000, Fetch response partitions.logState 10000]
        since: 0.6.0
        purpose: A leader reports removed tombstones and lost segments to those who copy its log.
        apache: It reports none.
      - names: [Heartbeat request keepsSession 10000]
        since: 0.5.0
        purpose: The member stays in its group even if its connection closes.
        apache: It always waits for the session timeout.
      - names:
          - OffsetCommit request isMirrored 10000
          - OffsetFetch request marksMirrored 10000
          - OffsetFetch response partitions.isMirrored 10000
        since: 0.6.0
        purpose: A mirror tells its own commits from those of consumers.
        apache: It does not tell them apart.
      - names:
          - ReadShareGroupState response partitions.roomBytes 10000
          - ReadShareGroupState response partitions.finishedBitmap 10001
          - WriteShareGroupState response partitions.roomBytes 10000
        since: 0.4.0
        purpose: A queue's bitmap of finished records, and the room for it.
        apache: A queue is limited to 20,000 separate ranges.
      - names:
          - ReadShareGroupState response stateBatches.releasedAtMs 10000
          - WriteShareGroupState request stateBatches.releasedAtMs 10000
        since: 0.6.0
        purpose: When a job's backoff began.
        apache: It does not store that time.
      - names:
          - ReadShareGroupState request partitions.lostFrom 10000
          - ReadShareGroupState response partitions.progressEpoch 10002
        since: 1.0.0
        purpose: A leader has the state of lost records forgotten, so that new records at their offsets are delivered.
        apache: It keeps that state.
      - names: [WriteTxnMarkers request topics.topicId 10000]
        since: 0.4.0
        purpose: A new topic of the same name refuses the marker.
        apache: It goes by the topic's name.
      - names:
          - WriteTxnMarkers request markers.decisionOffset 10001
          - WriteTxnMarkers request markers.isResent 10002
          - WriteTxnMarkers request topics.leaderEpochs 10001
        since: 1.0.0
        purpose: A copy of a marker that arrives after its retry does not end the next transaction of the same producer epoch.
        apache: It writes the copy.
      - names: [WriteTxnMarkers request restores 10000, WriteTxnMarkers response restored 10000]
        since: 0.4.0
        purpose: A restore borrows the request to append batches at their offsets.
        apache: It appends nothing, so a restore is refused.
      - names: [WriteTxnMarkers request pause 10001, WriteTxnMarkers response paused 10001]
        since: 0.6.0
        purpose: A backup borrows the request to pause commits for a moment.
        apache: It does not pause, so a backup can have a part of a transaction.

  - title: Values with a special meaning
    scanned: false
    text: |
      Moldau gives these values of Kafka's own fields a further meaning.
    entries:
      - names: [A topic's `min.insync.replicas` of `02`]
        since: 2.0.0
        purpose: The minimum is 2 by default, and by nobody's choice.
        apache: It takes 2 for the topic's own setting.
      - names: [A group's offset in the topic `deleted:name:<name>`]
        since: 2.0.0
        purpose: The group has read a deleted topic of that name, and gets the start of the next one.
        apache: It lists the offset until that expires.
      - names: [An ACL's id with the UUID version 8]
        since: 2.0.0
        purpose: A removed user has left the ACL, so no new SCRAM user gets that name.
        apache: It keeps the id, and gives the name to a new user.
      - names: [A base offset above 0 in a batch for `_schemas`]
        since: 0.3.0
        purpose: The batch is appended only if the log ends at that offset minus one.
        apache: It rejects the batch.
      - names: [UpdateRaftVoter with the id of the leader]
        since: 0.8.0
        purpose: >-
          A follower has reached the leader at [the new address that it advertises](controllers.md#change-a-controllers-address).
        apache: Its leader stores its own address at once, so it gets no such request. Its followers send none.
      - names: ['Commit metadata that begins with `parallel1:`']
        since: 0.3.0
        purpose: >-
          The records that a [parallel consumer](parallel-consumer.md) has finished beyond the committed offset.
        apache: Its consumer reads them again.
      - names: [A control batch without a producer and with the sequence `0x4d505253`]
        since: 0.4.0
        purpose: Replicas forget the earlier producers, which came from another cluster.
        apache: It keeps the batch and the producers.
      - names: [Producer ids raised by 2^48]
        since: 0.4.0
        purpose: Restored batches stay apart from those of local producers.
        apache: It takes them for ordinary ids.
      - names: [Broker ids above two billion among throttled replicas]
        since: 0.4.0
        purpose: The balancer recognizes its own throttles.
        apache: It keeps and ignores them.
      - names: [DescribeConfigs for `moldau.mirrors`]
        code: [moldau.mirrors]
        since: 0.4.0
        purpose: The response has a broker's report on its mirrors.
        apache: It reports no such setting.
      - names: [DescribeConfigs for `moldau.registry.addresses`]
        code: [moldau.registry.addresses]
        since: 2.0.0
        purpose: The response says where a broker serves the schema registry. It needs no permission.
        apache: It refuses, or reports no such setting.
      - names: [DescribeConfigs for a topic's `cleanup.policy` alone]
        since: 2.0.0
        purpose: The permission Write suffices, because a writer needs it to keep a key in its partition.
        apache: It demands DescribeConfigs.
      - names: [The list of managed settings `moldau.managed.settings`]
        code: [moldau.managed.settings]
        since: 0.8.0
        purpose: >-
          DescribeConfigs names a topic's state in this entry, which is never stored. The controller ignores the state
          in a request that has it.
        apache: It reports no such setting, and refuses a request that sets it.
      - names: [The entry `moldau.retention.is.default`]
        code: [moldau.retention.is.default]
        since: 2.0.0
        purpose: DescribeConfigs tells a request that names it whether nobody has set a topic's retention. It is never stored.
        apache: It reports no such setting.
      - names: [Producer ids from 2^40 on]
        since: 0.5.0
        purpose: A cluster with mirrors gives out other ids than its sources.
        apache: It continues from there.
      - names: [The setting `moldau.balance.history` of all brokers]
        since: 0.5.0
        purpose: The balancer's latest moves, so that it does not undo them.
        apache: It ignores it.
      - names: [The coordinator epoch -2 in a producer snapshot]
        since: 0.6.0
        purpose: The open transaction came from a cluster that is gone, and is to be aborted.
        apache: It leaves the transaction open.
      - names: [A follower's fetch at offset 2^63 - 1]
        since: 0.6.0
        purpose: The follower makes sure that its leader runs, before it discards its own log.
        apache: It refuses the offset, as Moldau does.
      - names: [A fetch with the replica id -2]
        since: 0.6.0
        purpose: The reader also gets the leader's `logState`.
        apache: It sends only records.
      - names: [A follower's fetch at the largest offset with the epoch of its last batch]
        since: 0.8.0
        purpose: The follower learns where the logs diverge, before its log counts for a commit.
        apache: Its leaders get no such fetch.
      - names: [A future time in the header of a delayed job]
        since: 0.6.0
        purpose: Retention waits for the job.
        apache: Its retention can delete the job.
      - names: [Such a time before a queue has had a worker]
        since: 0.7.0
        purpose: Retention [waits a week for the first worker](share-groups.md#retention).
        apache: Its retention can delete the job.
      - names: [LZ4 blocks in the tables of a Streams store]
        since: 0.7.0
        purpose: A store that restores large values compresses its tables, which Kafka Streams does not by default.
        apache: Its RocksDB reads them, and writes new tables without compression.
      - names: [The key `streamtime` beside the offsets of a versioned Streams store]
        since: 2.0.0
        purpose: The store's stream time, so that it rejects the same late versions after a restart as a restore does.
        apache: It ignores it.
      - names: [A changelog's `retention.ms` of 31557600000000]
        since: 2.0.0
        purpose: The Streams application deletes the expired windows of this changelog itself.
        apache: Kafka Streams deletes none, so the changelog grows until you set a shorter time.
      - names: [The client tag `moldau.stores` of a Streams instance]
        since: 2.0.0
        purpose: Hashes of the instance's store names, so that no task moves away from its stores.
        apache: It ignores it.

  - title: Retired extensions
    scanned: false
    text: |
      Only releases up to 1.0.0 write these. Later ones skip them as Apache Kafka does, because they always flush the internal topics, and
      keep deleted topics by default. The names and numbers get no other meaning.
    entries:
      - names: [The file `moldau-undelete`]
        since: 0.4.0
        purpose: It keeps undelete on for a node without a configuration file.
        apache: It ignores it.
      - names: [Bit 14 of the attributes of a batch in an internal topic, The tombstone of an offset with an empty group and topic]
        since: 1.0.0
        purpose: A replica flushes the batch, and all before it, before it counts as stored.
        apache: It ignores the bit, and deletes no offset.
      - names:
          - TransactionLog value flushedTransactions 10001
          - AddPartitionsToTxn request transactions.needsFlush 10000
          - AddPartitionsToTxn response resultsByTransaction.needsFlush 10000
          - WriteTxnMarkers request markers.needsFlush 10000
        since: 1.0.0
        purpose: The transaction touches a topic with `fsync`, or follows one that did.
        apache: It skips them.
      - names: [WriteTxnMarkers request flush 10002, WriteTxnMarkers response flushErrorCode 10002]
        since: 1.0.0
        purpose: A transaction coordinator has offsets flushed before it decides a commit.
        apache: It responds without an error, and the commit goes on.

  - title: Files of the image
    scanned: false
    text: |
      The start scripts of the image and of the Helm chart write these into a container's volumes.
    entries:
      - names: [node-data]
        since: 1.0.0
        purpose: The node's data in [a volume that the image's anonymous volume covers in part](containers.md#where-the-data-is).
        apache: Its image does not look there.
      - names: [meta.properties.copied]
        since: 1.0.0
        purpose: The former `meta.properties` of the anonymous volume, whose data was copied to `node-data`.
        apache: It ignores it.
      - names: [needs-login]
        since: 2.0.0
        purpose: An empty file beside a pod's log directory, which says that the cluster's clients [log in](containers.md#protocols-and-ports).
        apache: It does not look there.

  - title: Iceberg tables
    text: |
      [`moldau table`](tables.md) keeps its state in the properties of each table. Apache Kafka does not open tables.
    entries:
      - names: [moldau.format 1, moldau.topic, moldau.topic-id, moldau.mode, moldau.json-columns]
        code: [moldau.format, moldau.topic, moldau.topic-id, moldau.mode, moldau.json-columns]
        since: 1.0.0
        purpose: What the table holds, and which of its strings are JSON. A writer refuses a format that it does not know.
        apache: It does not see them.
      - names: [moldau.offsets, moldau.records, moldau.errors, moldau.complete-ms, moldau.changed-ms, moldau.swept-ms]
        since: 1.0.0
        purpose: >-
          The next offset and the leader epoch of each partition, what was read so far, and when the table last had caught up,
          changed, and had its snapshots expired.
        apache: It does not see them.
      - names: [moldau.snapshot-id, moldau.sequence-number, moldau.rows, moldau.columns]
        since: 1.0.0
        purpose: The table after the writer's latest commit, which reveals the changes of other programs.
        apache: It does not see them.
      - names: [moldau.key-as, moldau.value-options]
        since: 1.0.0
        purpose: How the keys and values were read, so that a writer with other options is noticed.
        apache: It does not see them.
      - names: [moldau.stop, moldau.accepted]
        since: 1.0.0
        purpose: What has stopped the table, and the causes that `moldau table resume` has accepted.
        apache: It does not see them.
      - names: [moldau.format 2, moldau.column-notes, moldau.source, moldau.keys-of-eight-bytes]
        code: [moldau.column-notes, moldau.source, moldau.keys-of-eight-bytes]
        since: 2.0.0
        purpose: >-
          The former names and Protobuf numbers of columns, the columns and the last truncation of a database's table, and whether
          short keys have schemas. In this format, `moldau.offsets` also has a checksum of each partition's last record.
        apache: It does not see them.
      - names: [moldau.deleted-keys, moldau.day-mark, moldau.keep-rows-ms, moldau.repaired]
        since: 2.0.0
        purpose: >-
          The Parquet files with the digests of deleted keys, since when deleted rows may stay in their files, the age at which rows
          expire, and how many errors were repaired.
        apache: It does not see them.

  - title: Streams
    text: |
      The files lie in an application's state directory, and the rest is stored in groups. Here, Apache Kafka means Kafka Streams. Before an
      instance changes to another release or library, close it cleanly.
    entries:
      - names: [moldau-group-members]
        since: 0.2.0
        purpose: The group members of the previous process, for which the next one need not wait.
        apache: It ignores it.
      - names: [<store>/filling.sst]
        since: 0.2.0
        purpose: A temporary file of restoration.
        apache: It ignores it.
      - names: [moldau.filling.left, moldau.filling.all, moldau.filling.at]
        since: 0.2.0
        purpose: The progress of restoration, in the metadata of committed offsets.
        apache: It ignores them.
      - names: [<application.id>-moldau-moves, moldau.task, moldau.filling.bytes, moldau.filling.ms]
        since: 0.3.0
        purpose: A group whose commit metadata shows the progress of moving tasks.
        apache: It ignores them.
      - names: [moldau.time.<checksum>]
        code: [moldau.time.]
        since: 2.0.0
        purpose: The stream time of a windowed aggregation, in the metadata of committed offsets.
        apache: It ignores it.
      - names: [moldau.lead.<checksum>, moldau.ahead.<checksum>]
        code: [moldau.lead., moldau.ahead.]
        since: 2.0.0
        purpose: How far a store's windows are ahead of their records' timestamps, in the metadata of committed offsets.
        apache: It ignores them.
      - names: [moldau-active-tasks]
        since: 0.3.0
        purpose: >-
          The tasks that the previous process ran. It announces them in client tags that begin with `moldau.`, and a
          leader answers after the number `0x4D4F4C31` at the end of the assignment.
        apache: It ignores them.
      - names: [<task>/moldau-changelogs]
        since: 0.3.0
        purpose: The topic ids of the changelogs, which reveal a recreated one.
        apache: It ignores it.
      - names: [moldau-snapshots/<task>, moldau-snapshots/out-<number>]
        since: 0.3.0
        purpose: Incoming and outgoing snapshots.
        apache: It ignores them.
      - names: [<task>/moldau-unsynced]
        since: 0.3.0
        purpose: The stores whose snapshot may not be on disk yet. The next start deletes them.
        apache: It uses the stores as they are.
      - names: [<task>/moldau-unclean]
        since: 0.4.0
        purpose: The state may have changes of an aborted transaction. The next start deletes it.
        apache: It ignores it.
      - names: [<task>/moldau-behind-since-<ms>]
        since: 0.4.0
        purpose: Since when the stores have not followed their changelogs, so that missed tombstones are noticed.
        apache: It ignores it.
      - names: [<application.id>-moldau-snapshot-<task>]
        since: 0.4.0
        purpose: A short-lived group by which an instance proves that it may read a changelog.
        apache: It neither sends nor receives snapshots.
      - names: [<task>/moldau-stores]
        since: 0.5.0
        purpose: The stores and changelogs that the task last had.
        apache: It ignores it.
      - names: [<task>/moldau-epochs]
        since: 0.6.0
        purpose: The leader epochs of the changelogs, which reveal a truncation.
        apache: It ignores it.
      - names: [<application.id>.token]
        since: 2.0.0
        purpose: The generated bearer token for queries over HTTP, directly in `state.dir`.
        apache: It ignores it.
      - names: [global/moldau-outdated]
        since: 0.7.0
        purpose: Global stores may have missed tombstones. The next start rebuilds them.
        apache: It keeps the deleted keys.

# These names in the code only look like extensions.
others: [
  # Files of Apache Kafka, Kafka Streams, RocksDB and Aiven's plug-in.
  .checkpoint, .cleaned, .deleted, .index, .indexes, .kafka_cleanshutdown, .lock, .log, .part, .rsm-manifest,
  .snapshot, .sst, .swap, .timeindex, .tmp, .txnindex, CURRENT, bootstrap.checkpoint, global,
  kafka-streams-process-metadata, meta.properties, partition.metadata, quorum-state, rocksdb,
  # Topics, headers and settings of Apache Kafka and of other products.
  __admin_client, __amazon_msk_connect_, __cluster_metadata, __connect.errors., __consumer_offsets,
  __debezium-heartbeat, __dlq.errors., __emit.interval.ms.kstreams.outer.join.spurious.results.fix__,
  __emit.interval.ms.kstreams.windowed.aggregation__, __enable.process.processValue.fix__,
  __iq.consistency.offset.vector.enabled__, __remote_log_metadata, __share_group_state, __streams.errors.,
  __transaction_state, _confluent, _confluent-ksql-, _redpanda, errors.deadletterqueue.topic.name, original-topic,
  # Temporary files, and files outside log directories.
  .class, .jar, .jsonl, .new, adapter, audit-, moldau-analytics, moldau-cli.jar, moldau-cluster, moldau-connect,
  moldau-data, moldau-demo, moldau-node, moldau-secure, moldau-table-,
  # Names of clients, cookies and threads.
  moldau-backup, moldau-cli, moldau-doctor, moldau-java, moldau-mirror, moldau-mirror-,
  moldau-store-watch, moldau-tables,
  # Columns and fields.
  _claim_names, _format, _headers, _key, _namespace, _nonfinite, _nulls, _offset, _partition, _schema, _schema_id,
  _timestamp, _expr, _type, _value, __debezium_unavailable_value, _error, _raw, _tombstone, _topic_partition,
  _lsn, _rest, __deleted, __debezium.context.connectorName, __dbz__physicalTableIdentifier, __op, __source_lsn,
  __source_ts_ms, _day_of_,
  # Packages, properties, and parts of the names of metrics and settings.
  .entity., .heartbeat.interval.ms, .key.file, .s., .serde., moldau.broker., moldau.client., moldau.client.events,
  moldau.client.events., moldau.connect.jars, moldau.connect.worker.file, moldau.given.objects, moldau.log,
  moldau.server, moldau.streams., moldau.streams.assignor, moldau.swap., moldau.table.round.bytes,
  moldau.rest.hosts, moldau.rest.password, moldau.rest.password.file,
  ]
