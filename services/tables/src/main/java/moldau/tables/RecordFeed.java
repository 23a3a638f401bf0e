package moldau.tables;

import java.io.IOException;
import java.util.Map;
import moldau.client.Received;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableProgress.Next;
import moldau.tables.round.TopicState;

/// Gives a round its records.
interface RecordFeed {
    /// Takes the records of a round.
    interface Taker {
        /// @param isAfterHole whether the offset before this record has none, or one that was not delivered
        /// @return false to end the round without this record
        boolean take(Received record, boolean isAfterHole) throws IOException;

        /// Whether the round has enough. It is asked after each poll.
        boolean isFull();

        /// Offsets without records were passed.
        ///
        /// @return false to end the round before them
        boolean passHole();

        /// Whether the records of different partitions must come in their [SendingOrder]. That holds records of all
        /// partitions in memory.
        ///
        /// @param first of the round
        boolean needsOrder(Received first);

        /// The position of a record's change in its database's log; negative if it has none.
        long lsnOf(Received record);
    }

    /// Reads up to the topic's ends, or a little further, and returns the offsets that have moved. It is called once.
    Map<Integer, Next> read(TableProgress progress, TopicState topic, Taker taker) throws IOException;

    /// Why a partition could not be read; empty if all could.
    default String waitingFor() {
        return "";
    }
}
