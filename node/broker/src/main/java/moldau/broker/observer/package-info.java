/// Observes who uses this broker, and what happens in its groups. No decision reads these figures, and none is stored.
/// Start with [moldau.broker.observer.ClientObserver].
package moldau.broker.observer;
