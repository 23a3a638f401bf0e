package org.apache.kafka.server.authorizer;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourcePattern;

/// An operation on one resource that is to be authorized.
///
/// @param resourceReferenceCount how often the request names the resource
/// @param logIfAllowed whether a granted access should be audited
/// @param logIfDenied whether a denial should be audited; false if it only hides the resource from a list
public record Action(
        AclOperation operation, ResourcePattern resourcePattern, int resourceReferenceCount, boolean logIfAllowed,
        boolean logIfDenied) {}
