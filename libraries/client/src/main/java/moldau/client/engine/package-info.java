/// The engine behind both client APIs: the plain one in `moldau.client`, and Kafka's in `producer`, `consumer`, `admin`
/// and `common`. Programs import nothing from here.
///
/// `producer` turns records into batches and sends them, `consumer` fetches and commits, and `group` keeps a member in
/// its group. All three reach brokers through `moldau.client.net`.
package moldau.client.engine;
