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
/// Read [TransactionCoordinator] first. The state of a transactional id is the value of its latest record. A PREPARE
/// record decides the outcome. Markers are then sent to all partitions until each has one, and a COMPLETE record
/// follows.
package moldau.state.transaction;
