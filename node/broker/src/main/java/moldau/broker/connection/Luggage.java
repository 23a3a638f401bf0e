package moldau.broker.connection;

import moldau.base.Loop;
import moldau.base.Task;

/// Something that a loop keeps for a connection, and that has to move with the connection.
public interface Luggage {
    /// Takes it from the loop that the connection leaves. Called on that loop.
    ///
    /// @return gives it to the other loop, and runs there
    Task pack(Loop from, Loop to);
}
