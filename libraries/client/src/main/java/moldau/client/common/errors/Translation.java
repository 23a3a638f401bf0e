package moldau.client.common.errors;

import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.InvalidRecordException;
import moldau.client.common.KafkaException;
import moldau.wire.Errors;

/// Converts error codes and the engine's exceptions to the exceptions of Kafka's API.
public final class Translation {
    private Translation() {
    }

    /// Converts an exception of the engine, which becomes the cause.
    public static KafkaException of(RuntimeException thrown) {
        if (thrown instanceof Refused && thrown.getCause() instanceof KafkaException already) return already;
        KafkaException translated = switch (thrown) {
            case KafkaException already -> already;
            case Unreachable stopped when stopped.isInterruption() ->
                    new InterruptException(stopped.getMessage());
            case Refused refused when refused.isByTls() -> new SslAuthenticationException(refused.getMessage());
            case Refused refused when refused.throttleTimeMs() > 0 ->
                    new ThrottlingQuotaExceededException(refused.throttleTimeMs(), refused.getMessage());
            case Refused refused -> of(refused.code(), refused.getMessage());
            case Unreachable silent -> new TimeoutException(silent.getMessage());
            default -> new KafkaException(thrown.getMessage());
        };
        if (translated != thrown && translated.getCause() == null) translated.initCause(thrown);
        return translated;
    }

    /// Converts an error code of the protocol, which must not be 0.
    public static KafkaException of(short code, String message) {
        return switch (code) {
            case Errors.BROKER_NOT_AVAILABLE -> new BrokerNotAvailableException(message);
            case Errors.CLUSTER_AUTHORIZATION_FAILED -> new ClusterAuthorizationException(message);
            case Errors.CONCURRENT_TRANSACTIONS -> new ConcurrentTransactionsException(message);
            case Errors.RESOURCE_NOT_FOUND -> new ResourceNotFoundException(message);
            case Errors.STALE_CONTROLLER_EPOCH -> new ControllerMovedException(message);
            case Errors.COORDINATOR_LOAD_IN_PROGRESS ->
                    new CoordinatorLoadInProgressException(message);
            case Errors.COORDINATOR_NOT_AVAILABLE -> new CoordinatorNotAvailableException(message);
            case Errors.CORRUPT_MESSAGE -> new CorruptRecordException(message);
            case Errors.DUPLICATE_SEQUENCE_NUMBER -> new DuplicateSequenceException(message);
            case Errors.FENCED_INSTANCE_ID -> new FencedInstanceIdException(message);
            case Errors.FENCED_LEADER_EPOCH -> new FencedLeaderEpochException(message);
            case Errors.FENCED_MEMBER_EPOCH -> new FencedMemberEpochException(message);
            case Errors.FETCH_SESSION_ID_NOT_FOUND -> new FetchSessionIdNotFoundException(message);
            case Errors.GROUP_AUTHORIZATION_FAILED -> new GroupAuthorizationException(message);
            case Errors.GROUP_ID_NOT_FOUND -> new GroupIdNotFoundException(message);
            case Errors.GROUP_MAX_SIZE_REACHED -> new GroupMaxSizeReachedException(message);
            case Errors.NON_EMPTY_GROUP -> new GroupNotEmptyException(message);
            case Errors.GROUP_SUBSCRIBED_TO_TOPIC -> new GroupSubscribedToTopicException(message);
            case Errors.ILLEGAL_GENERATION -> new IllegalGenerationException(message);
            case Errors.ILLEGAL_SASL_STATE -> new IllegalSaslStateException(message);
            case Errors.INCONSISTENT_GROUP_PROTOCOL ->
                    new InconsistentGroupProtocolException(message);
            case Errors.INCONSISTENT_TOPIC_ID -> new InconsistentTopicIdException(message);
            case Errors.INVALID_COMMIT_OFFSET_SIZE -> new InvalidCommitOffsetSizeException(message);
            case Errors.INVALID_CONFIG -> new InvalidConfigurationException(message);
            case Errors.INVALID_FETCH_SESSION_EPOCH ->
                    new InvalidFetchSessionEpochException(message);
            case Errors.INVALID_FETCH_SIZE -> new InvalidFetchSizeException(message);
            case Errors.INVALID_GROUP_ID -> new InvalidGroupIdException(message);
            case Errors.INVALID_PARTITIONS -> new InvalidPartitionsException(message);
            case Errors.INVALID_PRODUCER_ID_MAPPING -> new InvalidPidMappingException(message);
            case Errors.INVALID_PRODUCER_EPOCH -> new InvalidProducerEpochException(message);
            case Errors.INVALID_RECORD -> new InvalidRecordException(message);
            case Errors.INVALID_REGULAR_EXPRESSION -> new InvalidRegularExpression(message);
            case Errors.INVALID_REPLICA_ASSIGNMENT ->
                    new InvalidReplicaAssignmentException(message);
            case Errors.INVALID_REPLICATION_FACTOR ->
                    new InvalidReplicationFactorException(message);
            case Errors.INVALID_REQUEST -> new InvalidRequestException(message);
            case Errors.INVALID_REQUIRED_ACKS -> new InvalidRequiredAcksException(message);
            case Errors.INVALID_SESSION_TIMEOUT -> new InvalidSessionTimeoutException(message);
            case Errors.INVALID_TIMESTAMP -> new InvalidTimestampException(message);
            case Errors.INVALID_TOPIC_EXCEPTION -> new InvalidTopicException(message);
            case Errors.INVALID_TXN_STATE -> new InvalidTxnStateException(message);
            case Errors.INVALID_TRANSACTION_TIMEOUT -> new InvalidTxnTimeoutException(message);
            case Errors.KAFKA_STORAGE_ERROR -> new KafkaStorageException(message);
            case Errors.LEADER_NOT_AVAILABLE -> new LeaderNotAvailableException(message);
            case Errors.MEMBER_ID_REQUIRED -> new MemberIdRequiredException(message);
            case Errors.NETWORK_EXCEPTION -> new NetworkException(message);
            case Errors.NOT_CONTROLLER -> new NotControllerException(message);
            case Errors.NOT_COORDINATOR -> new NotCoordinatorException(message);
            case Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                    new NotEnoughReplicasAfterAppendException(message);
            case Errors.NOT_ENOUGH_REPLICAS -> new NotEnoughReplicasException(message);
            case Errors.NOT_LEADER_OR_FOLLOWER -> new NotLeaderOrFollowerException(message);
            case Errors.OFFSET_METADATA_TOO_LARGE -> new OffsetMetadataTooLarge(message);
            case Errors.OFFSET_NOT_AVAILABLE -> new OffsetNotAvailableException(message);
            case Errors.OFFSET_OUT_OF_RANGE -> new OffsetOutOfRangeException(message);
            case Errors.OUT_OF_ORDER_SEQUENCE_NUMBER -> new OutOfOrderSequenceException(message);
            case Errors.POLICY_VIOLATION -> new PolicyViolationException(message);
            case Errors.PRODUCER_FENCED -> new ProducerFencedException(message);
            case Errors.REBALANCE_IN_PROGRESS -> new RebalanceInProgressException(message);
            case Errors.RECORD_LIST_TOO_LARGE -> new RecordBatchTooLargeException(message);
            case Errors.MESSAGE_TOO_LARGE -> new RecordTooLargeException(message);
            case Errors.REPLICA_NOT_AVAILABLE -> new ReplicaNotAvailableException(message);
            case Errors.SASL_AUTHENTICATION_FAILED -> new SaslAuthenticationException(message);
            case Errors.SECURITY_DISABLED -> new SecurityDisabledException(message);
            case Errors.STALE_MEMBER_EPOCH -> new StaleMemberEpochException(message);
            case Errors.THROTTLING_QUOTA_EXCEEDED -> new ThrottlingQuotaExceededException(message);
            case Errors.REQUEST_TIMED_OUT -> new TimeoutException(message);
            case Errors.TOPIC_AUTHORIZATION_FAILED -> new TopicAuthorizationException(message);
            case Errors.TOPIC_ALREADY_EXISTS -> new TopicExistsException(message);
            case Errors.TRANSACTION_ABORTABLE -> new TransactionAbortableException(message);
            case Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED ->
                    new TransactionalIdAuthorizationException(message);
            case Errors.TRANSACTIONAL_ID_NOT_FOUND -> new TransactionalIdNotFoundException(message);
            case Errors.UNKNOWN_LEADER_EPOCH -> new UnknownLeaderEpochException(message);
            case Errors.UNKNOWN_MEMBER_ID -> new UnknownMemberIdException(message);
            case Errors.UNKNOWN_PRODUCER_ID -> new UnknownProducerIdException(message);
            case Errors.UNKNOWN_TOPIC_ID -> new UnknownTopicIdException(message);
            case Errors.UNKNOWN_TOPIC_OR_PARTITION -> new UnknownTopicOrPartitionException(message);
            case Errors.UNRELEASED_INSTANCE_ID -> new UnreleasedInstanceIdException(message);
            case Errors.UNSTABLE_OFFSET_COMMIT -> new UnstableOffsetCommitException(message);
            case Errors.UNSUPPORTED_ASSIGNOR -> new UnsupportedAssignorException(message);
            case Errors.UNSUPPORTED_COMPRESSION_TYPE ->
                    new UnsupportedCompressionTypeException(message);
            case Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT ->
                    new UnsupportedForMessageFormatException(message);
            case Errors.UNSUPPORTED_SASL_MECHANISM ->
                    new UnsupportedSaslMechanismException(message);
            case Errors.UNSUPPORTED_VERSION -> new UnsupportedVersionException(message);
            case Errors.ELECTION_NOT_NEEDED -> new ElectionNotNeededException(message);
            case Errors.PREFERRED_LEADER_NOT_AVAILABLE ->
                    new PreferredLeaderNotAvailableException(message);
            case Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE ->
                    new EligibleLeadersNotAvailableException(message);
            case Errors.NO_REASSIGNMENT_IN_PROGRESS ->
                    new NoReassignmentInProgressException(message);
            case Errors.REASSIGNMENT_IN_PROGRESS -> new ReassignmentInProgressException(message);
            case Errors.LOG_DIR_NOT_FOUND -> new LogDirNotFoundException(message);
            case Errors.TOPIC_DELETION_DISABLED -> new TopicDeletionDisabledException(message);
            case Errors.BROKER_ID_NOT_REGISTERED -> new BrokerIdNotRegisteredException(message);
            case Errors.CONTROLLER_ID_NOT_REGISTERED -> new ControllerIdNotRegisteredException(message);
            case Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED -> new DelegationTokenAuthorizationException(message);
            case Errors.DELEGATION_TOKEN_AUTH_DISABLED -> new DelegationTokenDisabledException(message);
            case Errors.DELEGATION_TOKEN_EXPIRED -> new DelegationTokenExpiredException(message);
            case Errors.DELEGATION_TOKEN_NOT_FOUND -> new DelegationTokenNotFoundException(message);
            case Errors.DELEGATION_TOKEN_OWNER_MISMATCH -> new DelegationTokenOwnerMismatchException(message);
            case Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED -> new UnsupportedByAuthenticationException(message);
            case Errors.DUPLICATE_BROKER_REGISTRATION -> new DuplicateBrokerRegistrationException(message);
            case Errors.DUPLICATE_RESOURCE -> new DuplicateResourceException(message);
            case Errors.DUPLICATE_VOTER -> new DuplicateVoterException(message);
            case Errors.FEATURE_UPDATE_FAILED -> new FeatureUpdateFailedException(message);
            case Errors.FENCED_STATE_EPOCH -> new FencedStateEpochException(message);
            case Errors.FETCH_SESSION_TOPIC_ID_ERROR -> new FetchSessionTopicIdException(message);
            case Errors.GROUP_DELETION_FAILED -> new GroupDeletionFailedException(message);
            case Errors.INCONSISTENT_CLUSTER_ID -> new InconsistentClusterIdException(message);
            case Errors.INCONSISTENT_VOTER_SET -> new InconsistentVoterSetException(message);
            case Errors.INELIGIBLE_REPLICA -> new IneligibleReplicaException(message);
            case Errors.INVALID_PRINCIPAL_TYPE -> new InvalidPrincipalTypeException(message);
            case Errors.INVALID_RECORD_STATE -> new InvalidRecordStateException(message);
            case Errors.INVALID_REGISTRATION -> new InvalidRegistrationException(message);
            case Errors.INVALID_SHARE_SESSION_EPOCH -> new InvalidShareSessionEpochException(message);
            case Errors.INVALID_UPDATE_VERSION -> new InvalidUpdateVersionException(message);
            case Errors.INVALID_VOTER_KEY -> new InvalidVoterKeyException(message);
            case Errors.LISTENER_NOT_FOUND -> new ListenerNotFoundException(message);
            case Errors.MISMATCHED_ENDPOINT_TYPE -> new MismatchedEndpointTypeException(message);
            case Errors.NEW_LEADER_ELECTED -> new NewLeaderElectedException(message);
            case Errors.OFFSET_MOVED_TO_TIERED_STORAGE -> new OffsetMovedToTieredStorageException(message);
            case Errors.OPERATION_NOT_ATTEMPTED -> new OperationNotAttemptedException(message);
            case Errors.POSITION_OUT_OF_RANGE -> new PositionOutOfRangeException(message);
            case Errors.PRINCIPAL_DESERIALIZATION_FAILURE -> new PrincipalDeserializationException(message);
            case Errors.REBOOTSTRAP_REQUIRED -> new RebootstrapRequiredException(message);
            case Errors.SHARE_SESSION_LIMIT_REACHED -> new ShareSessionLimitReachedException(message);
            case Errors.SHARE_SESSION_NOT_FOUND -> new ShareSessionNotFoundException(message);
            case Errors.SNAPSHOT_NOT_FOUND -> new SnapshotNotFoundException(message);
            case Errors.STALE_BROKER_EPOCH -> new StaleBrokerEpochException(message);
            case Errors.STREAMS_INVALID_TOPOLOGY -> new StreamsInvalidTopologyException(message);
            case Errors.STREAMS_INVALID_TOPOLOGY_EPOCH -> new StreamsInvalidTopologyEpochException(message);
            case Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED ->
                    new StreamsTopologyDescriptionUpdateFailedException(message);
            case Errors.STREAMS_TOPOLOGY_FENCED -> new StreamsTopologyFencedException(message);
            case Errors.TELEMETRY_TOO_LARGE -> new TelemetryTooLargeException(message);
            case Errors.TRANSACTION_COORDINATOR_FENCED -> new TransactionCoordinatorFencedException(message);
            case Errors.UNACCEPTABLE_CREDENTIAL -> new UnacceptableCredentialException(message);
            case Errors.UNKNOWN_CONTROLLER_ID -> new UnknownControllerIdException(message);
            case Errors.UNKNOWN_SUBSCRIPTION_ID -> new UnknownSubscriptionIdException(message);
            case Errors.UNSUPPORTED_ENDPOINT_TYPE -> new UnsupportedEndpointTypeException(message);
            case Errors.VOTER_NOT_FOUND -> new VoterNotFoundException(message);
            default -> new UnknownServerException(message);
        };
    }
}
