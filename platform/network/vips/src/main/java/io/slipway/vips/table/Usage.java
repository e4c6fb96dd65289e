package io.slipway.vips.table;

/**
 * The connections from one node to one backend. For UDP, a client's address and port count as one.
 *
 * @param vip its key
 * @param backend its address and port
 * @param open -1 if that is not known
 * @param total since the backend was added on this node
 */
public record Usage(String vip, String backend, long open, long total) {}
