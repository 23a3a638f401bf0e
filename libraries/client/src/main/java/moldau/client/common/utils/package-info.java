/// Small utility types that appear in the signatures of clients and Streams.
package moldau.client.common.utils;
