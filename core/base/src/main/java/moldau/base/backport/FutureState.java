package moldau.base.backport;

/// Stands in for `Future.State`.
public enum FutureState { RUNNING, SUCCESS, FAILED, CANCELLED }
