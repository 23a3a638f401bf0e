/// The one internal interface that types of queryable stores need.
package moldau.streams.state.internals;
