package moldau.broker.connection;

import moldau.base.Loop;
import moldau.base.Task;

/// Something that a loop keeps for a connection, and that has to move with the connection.
public interface Luggage {
    /// Detaches the state from the event loop that the connection leaves, and is called on that loop.
    ///
    /// @return a task that attaches the state to the other loop, and runs there
    Task pack(Loop from, Loop to);
}
