/// The DSL of streams and tables. Start with [KStream] and [KTable]. Classes such as [Consumed], [Grouped] and
/// [Materialized] only hold the options of an operation. The implementation is in `moldau.streams.engine.dsl`.
package moldau.streams.kstream;
