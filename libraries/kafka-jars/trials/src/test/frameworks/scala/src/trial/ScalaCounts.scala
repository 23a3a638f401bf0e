package trial

import java.time.Duration
import java.util.Properties
import java.util.concurrent.{ConcurrentHashMap, CountDownLatch}
import org.apache.kafka.streams.KafkaStreams
import org.apache.kafka.streams.kstream.{SessionWindows, TimeWindows}
import org.apache.kafka.streams.scala.ImplicitConversions._
import org.apache.kafka.streams.scala.StreamsBuilder
import org.apache.kafka.streams.scala.serialization.Serdes._

/** Uses each of the three `count()` methods that look inside a table. */
object ScalaCounts {
  def main(arguments: Array[String]): Unit = {
    val counts = new ConcurrentHashMap[String, Long]
    val ended = new CountDownLatch(3)
    def note(kind: String, word: String, count: Long): Unit =
      if (word == "end") ended.countDown() else if (word == "a") counts.put(kind, count)

    val builder = new StreamsBuilder
    val words = builder.stream[String, String]("words").groupByKey
    words.count().toStream.foreach((word, count) => note("all", word, count))
    words.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1))).count()
      .toStream.foreach((word, count) => note("window", word.key, count))
    words.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(1))).count()
      .toStream.foreach((word, count) => note("session", word.key, count))

    val settings = new Properties
    settings.put("application.id", "scala")
    settings.put("bootstrap.servers", arguments(0))
    settings.put("state.dir", arguments(1))
    settings.put("statestore.cache.max.bytes", "0")
    val streams = new KafkaStreams(builder.build(), settings)
    streams.start()
    ended.await()
    streams.close()
    println("Result: " + List("all", "window", "session").map(counts.get).mkString(" "))
  }
}
