package io.slipway.allocator;

/**
 * A framework in one of its roles. Resources are allocated to holders.
 *
 * @param framework the framework's id
 * @param role one of its roles
 */
public record Holder(String framework, String role) {}
