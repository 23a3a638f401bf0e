/// Types for records that producers and consumers share.
package moldau.client.common.record;
