/// Streams and tables as one writes programs with them. Begin with [KStream] and [KTable]; the
/// classes that describe one operation ([Consumed], [Grouped], [Materialized], ...) only hold what
/// was asked for. What happens then is in `moldau.streams.engine.dsl`.
package moldau.streams.kstream;
