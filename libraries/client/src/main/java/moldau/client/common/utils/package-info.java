/// Small values that signatures of clients and streams are made of.
package moldau.client.common.utils;
