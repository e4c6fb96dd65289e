package io.slipway.cosmosapi;

/**
 * A package repository.
 *
 * @param name unique among the repositories
 * @param uri the address of a repository over HTTP, or ({@code file:}) a folder of package sources; also unique
 */
public record Repository(String name, String uri) {}
