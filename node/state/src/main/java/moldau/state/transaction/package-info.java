/// Transactions of producers with a transactional id (KIP-98, KIP-890), as a machine on the partitions
/// of `__transaction_state`. No I/O.
///
/// ```text
///   InitProducerId ──► EMPTY ──first partition──► ONGOING ──EndTxn──► PREPARE_COMMIT ──► COMPLETE_COMMIT
///                        ▲                           ├──EndTxn──────► PREPARE_ABORT ───► COMPLETE_ABORT
///                        │                           └──time-out, another instance──┘          │
///                        └────────────── InitProducerId; the next partition: ONGOING ──────────┘
/// ```
///
/// Read [TransactionCoordinator] first. What is remembered of an id is the value of its last record, and
/// nothing else counts. PREPARE is the decision: from then on it is told to all partitions, as often as it
/// takes, and COMPLETE says that all have heard.
package moldau.state.transaction;
